@import io.etcdprobe.core.common.latency.LatencyText
@import io.etcdprobe.export.html.DiskCard
@import io.etcdprobe.export.html.Formats
@import io.etcdprobe.export.html.HeatmapPicture
@import io.etcdprobe.export.html.MachineCard
@import io.etcdprobe.export.html.ResourceCard
@import io.etcdprobe.export.html.StatusPage

@param StatusPage page
@template.watch.layout(title = page.title(), look = page.look(), style = StatusPage.STYLE, body = @`
!{var report = page.report();}
<header>
  <h1>etcd-probe@if(!page.member().isEmpty()) on <bdi>${page.member()}</bdi>@endif</h1>
  @if(!page.peers().isEmpty())
    <p class="muted">
      Other nodes:
      @for(var peer : page.peers().entrySet())
        <a href="${peer.getValue()}"><bdi>${peer.getKey()}</bdi></a>
      @endfor
    </p>
  @endif
  @if(report != null)
    <p class="muted">
      <time datetime="${report.watch().time().toString()}">${Formats.utc(report.watch().time())}</time>
    </p>
  @endif
</header>
<main>
  @if(report == null)
    <section id="verdict" class="verdict ${page.look().style()}" aria-label="status">
      <h2><span class="status">${page.look().word()}</span> Waiting for the first report</h2>
      <p>That takes a few seconds. This page refreshes itself.</p>
    </section>
  @else
    <div id="notices">
      @if(page.stale())
        <p class="hangs">The last report is ${LatencyText.span(page.age())} old. <a href="runbook#etcdprobeblind">Runbook</a></p>
      @endif
      @if(report.self().afterCrash())
        <p class="hangs">This sidecar was restarted after it crashed or was killed, so its history has a gap. Check the log of the previous process.</p>
      @endif
      @if(report.self().historyProblem() != null)
        <p class="hangs">A restart will lose the history: <bdi>${report.self().historyProblem()}</bdi>.</p>
      @endif
    </div>
    @template.watch.dashboard(report.watch(), page.history(), report.member(), page.week())
    @if(page.heatmap() != null)
      @template.watch.heatmap(new HeatmapPicture(page.heatmap()))
    @endif
    @template.watch.disk(new DiskCard(report.probe(), report.timing().timing()))
    @if(report.watch().peers() != null)
      @template.watch.peers(report.watch().peers())
    @endif
    @if(report.host() != null)
      @template.watch.machine(new MachineCard(report.host()))
    @endif
    @template.watch.resources(new ResourceCard(report.self(), page.now()), report.probe())
  @endif
</main>
<footer>
  <nav aria-label="other pages">
    @for(var link : page.links().entrySet())
      <a href="${link.getKey()}">${link.getValue()}</a>
    @endfor
  </nav>
  <p class="muted">
    @if(report == null)
      etcd-probe.
    @else
      etcd-probe <bdi>${report.version()}</bdi>, revision <bdi>${report.revision()}</bdi>.
    @endif
    Refreshes every ${StatusPage.REFRESH_SECONDS}s.
  </p>
</footer>
`)
