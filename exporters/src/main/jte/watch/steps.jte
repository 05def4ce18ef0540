@import io.etcdprobe.export.html.FindingCard
@import io.etcdprobe.export.text.CulpritText
@import io.etcdprobe.export.text.FindingImpactText
@import io.etcdprobe.export.text.StepText

@param FindingCard card
!{var finding = card.finding();}
<p><bdi>${CulpritText.detail(finding)}</bdi></p>
<dl class="steps">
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
