@import io.etcdprobe.export.html.Formats
@import io.etcdprobe.export.html.StatusPage
@import io.etcdprobe.export.html.StatusStyle
@import io.etcdprobe.export.html.SummaryPage

@param SummaryPage page
@template.watch.layout(title = page.look().word() + ": " + page.headline(), look = page.look(), style = StatusPage.STYLE, body = @`
!{var summary = page.summary();}
<header>
  <h1>etcd-probe@if(summary != null && !summary.member().isEmpty()) on <bdi>${summary.member()}</bdi>@endif</h1>
  @if(summary != null)
    <p class="muted"><time datetime="${summary.time().toString()}">${Formats.utc(summary.time())}</time></p>
  @endif
</header>
<main>
  <section id="verdict" class="verdict ${page.look().style()}" aria-label="status">
    <h2><span class="status">${page.look().word()}</span> <bdi>${page.headline()}</bdi></h2>
    @if(summary != null && summary.lead().isPresent())
      <p><bdi>${summary.lead().get().impact()}</bdi></p>
    @endif
  </section>
  @if(summary != null)
    <section id="members">
      <h2>Members</h2>
      @for(var member : summary.members())
        <p><bdi>${member.name()}</bdi>: ${member.leader() ? "leads" : member.reachable() ? "responds" : "does not respond"}</p>
      @endfor
    </section>
    @if(!summary.findings().isEmpty())
      <section id="findings">
        <h2>Findings</h2>
        @for(var finding : summary.findings())
          <p>
            <span class="badge ${StatusStyle.of(finding.severity()).style()}">${StatusStyle.of(finding.severity()).word()}</span>
            <bdi>${finding.title()}</bdi> <a href="runbook#${finding.cause().key()}">Runbook</a>
          </p>
        @endfor
      </section>
    @endif
  @endif
  <section id="details">
    <h2>Measurements, steps and history</h2>
    <p>
      They can name addresses, processes and pods, so they need a login, or a request from this node.
      Run <code>sudo etcd-probe check</code> there, or open this page through a tunnel:
    </p>
    <p><code>ssh -L ${page.port()}:ADDRESS:${page.port()} ADDRESS</code></p>
    <p><code>kubectl port-forward -n NAMESPACE POD ${page.port()}</code></p>
  </section>
</main>
<footer>
  <nav aria-label="other pages">
    <a href="runbook">Runbook</a>
    <a href="metrics">Metrics</a>
    <a href="api/v1/summary">Summary as JSON</a>
  </nav>
  <p class="muted">Refreshes every ${StatusPage.REFRESH_SECONDS}s.</p>
</footer>
`)
