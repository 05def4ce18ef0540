@import io.etcdprobe.export.html.FindingCard
@import io.etcdprobe.export.html.Formats
@import io.etcdprobe.export.html.WeekEntry
@import io.etcdprobe.export.text.CulpritText

@param WeekEntry card
!{var incident = card.incident();}
<article class="opened ${card.look().style()}">
  <h3>
    <span>${card.label()} of ${Formats.utc(incident.time().from())} <span class="muted">(${card.id()}, ${card.state()})</span></span>
    <a href="?#week">Close</a>
  </h3>
  @if(card.cut())
    <p class="remark">The sidecar stopped watching before this ended, so it may have lasted longer.</p>
  @endif
  @for(var recorded : incident.findings())
    !{var finding = recorded.finding();}
    !{var shown = new FindingCard(finding);}
    <h4><span class="badge ${shown.look().style()}">${shown.look().word()}</span> <bdi>${shown.title()}</bdi> <a href="${shown.runbook()}">Runbook</a></h4>
    <dl class="steps">
      <dt>When</dt>
      <dd>${card.when(recorded)}</dd>
      <dt>What</dt>
      <dd><bdi>${CulpritText.detail(finding)}</bdi></dd>
      @template.watch.effects(finding)
    </dl>
  @endfor
  <dl class="steps past">
    @if(!incident.impact().isEmpty())
      <dt>Clients</dt>
      <dd><bdi>${incident.impact()}</bdi></dd>
    @endif
    <dt>Leader</dt>
    <dd>
      @for(var change : card.leaderChanges())
        <div><bdi>${change}</bdi></div>
      @endfor
      @if(card.leaderChanges().isEmpty())
        No change was seen.
      @endif
    </dd>
    @if(!card.replay().isEmpty())
      <dt>Replay</dt>
      <dd>On this node: <code class="command">${card.replay()}</code></dd>
    @endif
  </dl>
</article>
