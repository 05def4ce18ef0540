@import io.etcdprobe.export.html.FindingCard
@import io.etcdprobe.export.html.RatioBar
@import io.etcdprobe.export.text.CulpritText
@import io.etcdprobe.export.text.FindingImpactText
@import io.etcdprobe.export.text.StepText
@import io.etcdprobe.export.text.WaitText

@param FindingCard card
!{var finding = card.finding();}
<p><bdi>${CulpritText.detail(finding)}</bdi></p>
<dl class="steps">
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
  <dt>Next</dt>
  <dd>
    @for(var step : StepText.paragraphs(finding.advice()))
      <bdi>${step.text()}</bdi>
      @if(!step.command().isEmpty())<code class="command">${StepText.command(step.command())}</code>@endif
    @endfor
    <a href="${card.runbook()}">Runbook: ${finding.cause().text()}</a>
  </dd>
</dl>
