@import io.etcdprobe.core.common.latency.LatencyText
@import io.etcdprobe.export.html.DiskCard
@import io.etcdprobe.export.html.Formats
@import io.etcdprobe.export.html.HeatmapPicture
@import io.etcdprobe.export.html.MachineCard
@import io.etcdprobe.export.html.ResourceCard
@import io.etcdprobe.export.html.StatusPage
@import io.etcdprobe.export.text.Quantity

@param StatusPage page
@template.watch.layout(title = page.title(), look = page.look(), style = StatusPage.STYLE, body = @`
!{var report = page.report();}
<header>
  <h1>etcd-probe@if(!page.member().isEmpty()) beside <bdi>${page.member()}</bdi>@endif</h1>
  @if(report != null)
    <p class="muted">
      <time datetime="${report.watch().time().toString()}">${Formats.utc(report.watch().time())}</time>
      @if(page.stale())
        <strong class="stale">The last judgement is ${LatencyText.span(page.age())} old.</strong>
      @endif
    </p>
  @endif
</header>
<main>
  @if(report == null)
    <section class="banner ${page.look().style()}" aria-label="status">
      <span class="sign" aria-hidden="true">${page.look().sign()}</span>
      <div>
        <p class="word">Not judged yet</p>
        <p>The first judgement takes a few seconds; this page renews itself.</p>
      </div>
    </section>
  @else
    @template.watch.banner(report.watch())
    @template.watch.findings(report.watch())
    @if(page.heatmap() != null)
      @template.watch.heatmap(new HeatmapPicture(page.heatmap()))
    @endif
    @template.watch.members(report.watch(), report.member())
    @if(report.watch().peers() != null)
      @template.watch.peers(report.watch().peers())
    @endif
    @template.watch.disk(new DiskCard(report.probe(), report.timing().timing()))
    <div class="pair">
      @if(report.host() != null)
        @template.watch.machine(new MachineCard(report.host()))
      @endif
      @template.watch.resources(new ResourceCard(report.self(), page.now()), report.probe())
    </div>
  @endif
</main>
<footer>
  <nav aria-label="other formats">
    @for(var link : page.links().entrySet())
      <a href="${link.getKey()}">${link.getValue()}</a>
    @endfor
  </nav>
  <p class="muted">
    @if(report == null)
      etcd-probe;
    @else
      etcd-probe <bdi>${report.version()}</bdi>, revision <bdi>${report.revision()}</bdi>;
    @endif
    renewed every ${StatusPage.REFRESH_SECONDS}s
  </p>
</footer>
`)
