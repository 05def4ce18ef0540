@import io.etcdprobe.core.common.text.Plural
@import io.etcdprobe.core.common.latency.LatencyText
@import io.etcdprobe.export.html.HeatmapPicture
@import io.etcdprobe.export.html.StatusStyle

@param HeatmapPicture picture
@param String id
!{var map = picture.map();}
@if(!map.columns().isEmpty())
  <figure class="heatmap">
    @template.common.plot(picture.plot(), id)
    @if(!picture.listedFindings().isEmpty())
      <ol class="marks">
        @for(var finding : picture.listedFindings())
          <li class="${StatusStyle.of(finding.severity()).style()}"><span><bdi>${finding.member()}</bdi>: ${finding.cause().text()}</span> ${finding.text()}</li>
        @endfor
      </ol>
    @endif
    @if(picture.omittedFindings() > 0)
      <p>and ${Plural.of(picture.omittedFindings(), "more finding")}</p>
    @endif
    <figcaption>
      <ul class="key">
        <li><i class="s0"></i><i class="s1"></i><i class="s2"></i><i class="s3"></i>
          Share of the fsyncs in ${map.interval().toMinutes()}m: below 1%, 10%, 50%, and above</li>
        <li><i class="late"></i>
          Longer than the heartbeat interval (${LatencyText.of(map.timing().heartbeatNanos())})</li>
        <li><i class="risk"></i>
          Long enough to trigger an election (${LatencyText.of(map.timing().leadershipAtRiskNanos())})</li>
        <li><i class="gap"></i> No data</li>
      </ul>
      @if(map.directory() == null)
        <p>These are the fsyncs of etcd's WAL, from the metrics of all members. The metrics do not resolve less
          than 1ms. Times are UTC.</p>
      @else
        <p>These are etcd-probe's own fsyncs in <code><bdi>${map.directory()}</bdi></code>, not those of etcd.
          Times are UTC.</p>
      @endif
    </figcaption>
  </figure>
@endif
