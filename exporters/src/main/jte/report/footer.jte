@param String label
@param String advice
@if(!advice.isEmpty())
  <p class="lead steps"><strong>${label}.</strong> @template.report.advice(advice)</p>
@endif
