@import io.etcdprobe.core.finding.Finding
@import io.etcdprobe.export.html.RatioBar
@import io.etcdprobe.export.text.FindingImpactText
@import io.etcdprobe.export.text.WaitText

@param Finding finding
@if(finding.reason() != null)
  !{var waits = new WaitText(finding.reason());}
  <dt>Waits</dt>
  <dd class="waits">
    @for(var share : waits.shares())
      <div>
        ${share.text()}
        <svg class="gauge good" viewBox="0 0 100 4" preserveAspectRatio="none" role="img" aria-label="${share.text()}">
          <rect class="rail" width="100" height="4"></rect>
          <rect class="fill" width="${new RatioBar(share.ratio()).percent(1)}" height="4"></rect>
        </svg>
      </div>
    @endfor
    <span class="muted">${waits.sampled()}</span>
  </dd>
  @if(!waits.where().isEmpty())
    <dt>Where</dt>
    <dd><bdi>${waits.where()}</bdi></dd>
  @endif
@endif
@if(finding.impact() != null)
  <dt>Impact</dt>
  <dd><bdi>${FindingImpactText.of(finding)}</bdi></dd>
@endif
