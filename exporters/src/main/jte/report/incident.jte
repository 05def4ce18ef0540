@import io.etcdprobe.export.report.IncidentCard
@import io.etcdprobe.export.report.Sentence
@import io.etcdprobe.export.text.explain.IncidentSummary
@import io.etcdprobe.export.text.explain.MissingText

@param IncidentCard card
!{var incident = card.incident();}
!{var culprit = card.culprit();}
<div class="card finding ${culprit == null ? "unknown" : "critical"}">
  <h4><bdi>${card.title()}</bdi></h4>
  @if(culprit == null)
    <p>The cause is unknown because there is not enough evidence.</p>
  @else
    <p>
      <span class="badge"><bdi>${culprit.member()}</bdi>, ${culprit.confidence().key()} confidence</span>
      <bdi>${Sentence.of(incident.why(culprit))}</bdi>
    </p>
    <ul>
      @for(var event : card.evidence())
        <li><bdi>${IncidentSummary.recorded(incident, event).orElse(event.member() + " " + event.text())}</bdi> <span class="muted">(<bdi>${event.origin().text()}</bdi>)</span></li>
      @endfor
    </ul>
    <p><strong>What to do: </strong>@template.report.advice(IncidentSummary.advice(incident, culprit))</p>
  @endif
  <p><strong>Impact: </strong><bdi>${card.impact()}</bdi></p>
  @for(var suspect : card.otherSuspects())
    <p>${card.likelihood(suspect)}: <bdi>${IncidentSummary.suspect(suspect.member(), suspect)}</bdi>.</p>
  @endfor
  @for(var missing : incident.missing())
    <p class="muted">Missing: <bdi>${MissingText.of(missing).full()}</bdi>.</p>
  @endfor
  @if(incident.experience().isPresent())
    <p class="muted">${incident.experience().get()}</p>
  @endif
  @for(var client : incident.clients())
    <p>The client <bdi>${client.text()}</bdi>.</p>
  @endfor
  @if(!incident.events().isEmpty())
    <table class="figures">
      <caption>What happened, in UTC@if(card.omittedEvents() > 0); ${card.omittedEvents()} more are not shown@endif</caption>
      <tbody>
        @for(var event : card.events())
          <tr>
            <th scope="row">${IncidentCard.time(event)}</th>
            <td><bdi>${event.member()} ${event.text()}</bdi></td>
          </tr>
        @endfor
      </tbody>
    </table>
  @endif
</div>
