@import io.etcdprobe.core.finding.WatchReport
@import io.etcdprobe.export.html.StatusStyle
@import io.etcdprobe.export.text.watch.ReachabilityText
@import io.etcdprobe.export.text.watch.WatchText

@param WatchReport watch
!{var cluster = watch.cluster();}
!{var look = StatusStyle.of(watch.status());}
<section class="banner ${look.style()}" aria-label="status">
  <span class="sign" aria-hidden="true">${look.sign()}</span>
  <div>
    <p class="word">${look.word()}</p>
    <p>
      @if(cluster.leader().isEmpty())
        No leader is known@if(cluster.term() > 0) in term ${cluster.term()}@endif;
      @else
        <bdi>${cluster.leader()}</bdi> is the leader@if(cluster.term() > 0) in term ${cluster.term()}@endif;
      @endif
      ${ReachabilityText.of(watch)};
      ${WatchText.leaderChanges(cluster)} since the watch began.
    </p>
    @if(!ReachabilityText.assumption(watch).isEmpty())
      <p class="muted">${ReachabilityText.assumption(watch)}.</p>
    @endif
    @if(!cluster.id().isEmpty())
      <p class="muted">Cluster <bdi>${cluster.id()}</bdi></p>
    @endif
  </div>
</section>
