@import io.etcdprobe.core.common.text.Step
@import io.etcdprobe.export.text.StepText
@import java.util.List

@param List<Step> steps
@for(var step : StepText.paragraphs(steps))<bdi>${step.text()}</bdi>@if(!step.command().isEmpty()) <code>${StepText.command(step.command())}</code> @endif@endfor
