@import io.etcdprobe.export.html.DayStrip
@import io.etcdprobe.export.html.Week
@import io.etcdprobe.export.text.watch.HistoryText

@param Week week
!{var opened = week.opened();}
!{var listed = week.listed();}
<section id="week" aria-label="last 7 days">
  <h2>Last 7 days <span class="age">${week.summary()}</span></h2>
  <div class="card">
    <p>${week.availability()}</p>
    @for(var member : week.members())
      <div class="muted"><bdi>${member}</bdi></div>
    @endfor
    <div class="days">
      @for(var day : week.days())
        <span>${day.name()}</span>
        <svg viewBox="0 0 ${DayStrip.CELLS} 2" preserveAspectRatio="none" role="group" aria-label="${day.name()}">
          <path class="watched" d="${day.watched()}"></path>
          <path class="outside" d="${day.outside()}"></path>
          @for(var mark : day.marks())
            !{var card = mark.card();}
            <a href="${card.link()}" class="${card.look().style()}@if(card.equals(opened)) chosen@endif"><title>${card.title()}, ${HistoryText.time(card.incident().time().from(), week.now())}</title><rect x="${mark.from()}" width="${mark.length()}" y="${card.minor() ? 1 : 0}" height="${card.minor() ? 1 : 2}"></rect></a>
          @endfor
        </svg>
      @endfor
      <span>UTC</span>
      <div class="hours"><span>00:00</span><span>06:00</span><span>12:00</span><span>18:00</span></div>
    </div>
    <ul class="key muted">
      <li><i class="watched"></i> no incident</li>
      <li><i class="info"></i> short stall or restart</li>
      <li><i class="warning"></i> warning</li>
      <li><i class="critical"></i> critical</li>
      <li><i class="unknown"></i> unknown</li>
      <li><i class="unwatched"></i> not watched</li>
    </ul>
    <div id="incident">
      @if(opened != null)
        @template.watch.incident(opened)
      @elseif(week.missing())
        <p class="remark">That incident is not in the history of the last 7 days.</p>
      @endif
    </div>
    <ul class="incidents">
      @for(var card : listed)
        <li>@template.watch.incidentLine(card)</li>
      @endfor
      @for(var restart : week.restarts())
        <li><span class="muted">${restart.kind().ofMembership() ? "Planned" : "Restart"}</span> <bdi>${week.text(restart)}</bdi></li>
      @endfor
      @if(listed.size() < week.size())
        <li><a href="?${Week.ALL}#week">List all ${week.size()}, including short stalls</a></li>
      @endif
    </ul>
  </div>
</section>
