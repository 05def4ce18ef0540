@import io.etcdprobe.core.common.latency.LatencyText
@import io.etcdprobe.core.finding.WatchStatus
@import io.etcdprobe.export.html.ClusterPage
@import io.etcdprobe.export.html.Formats
@import io.etcdprobe.export.html.HeatmapPicture
@import io.etcdprobe.export.html.StatusPage
@import io.etcdprobe.export.text.Quantity
@import java.time.Duration

@param ClusterPage page
@template.watch.layout(title = page.title(), look = page.look(), style = StatusPage.STYLE, body = @`
!{var cluster = page.cluster();}
!{var report = cluster.report();}
<header>
  <h1><bdi>${cluster.name()}</bdi></h1>
  @if(report != null)
    <p class="muted">
      Judged <time datetime="${report.time().toString()}">${Formats.utc(report.time())}</time>,
      ${LatencyText.span(Duration.between(report.time(), page.now()))} ago
    </p>
  @endif
</header>
<p class="muted">
  <a href="./">All clusters</a>
  @for(var label : cluster.labels().entrySet())
    <span class="tag">${label.getKey()}: ${label.getValue()}</span>
  @endfor
</p>
<main>
  @if(!cluster.trouble().isEmpty())
    <p class="hangs"><bdi>${cluster.trouble()}</bdi></p>
  @endif
  @if(report == null)
    <p class="card quiet">Not judged yet.</p>
  @else
    @template.watch.banner(report)
    @if(report.status() != WatchStatus.UNKNOWN || !report.findings().isEmpty())
      @template.watch.findings(report)
    @endif
    @if(page.heatmap() != null)
      @template.watch.heatmap(new HeatmapPicture(page.heatmap()))
    @endif
    @template.watch.members(report)
  @endif
</main>
`)
