@import io.etcdprobe.export.html.FindingCard
@import io.etcdprobe.export.text.CulpritText
@import io.etcdprobe.export.text.StepText

@param FindingCard card
!{var finding = card.finding();}
<p><bdi>${CulpritText.detail(finding)}</bdi></p>
<dl class="steps">
  @template.watch.effects(finding)
  <dt>Next</dt>
  <dd>
    @for(var step : StepText.paragraphs(finding.advice()))
      <bdi>${step.text()}</bdi>
      @if(!step.command().isEmpty())<code class="command">${StepText.command(step.command())}</code>@endif
    @endfor
    <a href="${card.runbook()}">Runbook: ${finding.cause().text()}</a>
  </dd>
</dl>
