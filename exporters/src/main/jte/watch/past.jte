@import io.etcdprobe.export.html.Week
@import io.etcdprobe.export.text.watch.HistoryText

@param Week week
!{var last = week.last();}
@if(last != null || !week.risks().isEmpty())
  <dl id="past" class="steps past">
    @if(last != null)
      <dt>Earlier</dt>
      <dd>@template.watch.incidentLine(last)</dd>
    @endif
    @if(!week.risks().isEmpty())
      <dt class="remark">At risk</dt>
      <dd>
        @for(var risk : week.risks())
          <div><b><bdi>${HistoryText.title(risk)}</bdi></b>: <bdi>${HistoryText.facts(risk, week.now())}</bdi></div>
        @endfor
      </dd>
    @endif
  </dl>
@endif
