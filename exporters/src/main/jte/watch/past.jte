@import io.etcdprobe.export.html.Week
@import io.etcdprobe.export.text.risk.RiskSummary

@param Week week
!{var last = week.last();}
!{var risks = week.ranking().atRisk();}
@if(last != null || !risks.isEmpty())
  <dl id="past" class="steps past">
    @if(last != null)
      <dt>Earlier</dt>
      <dd>@template.watch.incidentLine(last)</dd>
    @endif
    @if(!risks.isEmpty())
      <dt class="remark">At risk</dt>
      <dd><a href="#risk"><bdi>${new RiskSummary(week.ranking()).headline()}</bdi></a></dd>
    @endif
  </dl>
@endif
