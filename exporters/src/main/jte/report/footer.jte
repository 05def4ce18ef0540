@import io.etcdprobe.core.common.text.Step
@import java.util.List

@param String impact
@param List<Step> next
@if(!impact.isEmpty())
  <p class="lead steps"><strong>Impact.</strong> <bdi>${impact}</bdi></p>
@endif
@if(!next.isEmpty())
  <p class="lead steps"><strong>Next.</strong> @template.report.advice(next)</p>
@endif
