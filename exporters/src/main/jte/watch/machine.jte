@import io.etcdprobe.core.common.latency.LatencyText
@import io.etcdprobe.export.html.Formats
@import io.etcdprobe.export.html.MachineCard
@import io.etcdprobe.export.html.RatioBar

@param MachineCard card
!{var host = card.host();}
<details id="machine" class="card">
  <summary>Machine</summary>
  <dl class="facts">
    <div>
      <dt>Volume</dt>
      <dd>
        ${card.volume()}
        @if(host.volume().readOnly())
          <span class="badge critical">read-only</span>
        @endif
        @if(host.volume().sizeBytes() > 0)
          @template.watch.gauge(new RatioBar(card.volumeUsed()), "share of the volume in use")
        @endif
        @for(var warning : host.volume().warnings())
          <p><bdi>${warning.text()}</bdi></p>
        @endfor
      </dd>
    </div>
    @if(host.volume().freeInodes() != null)
      <div><dt>Free inodes</dt><dd>${Formats.grouped(host.volume().freeInodes())}</dd></div>
    @endif
    <div><dt>CPUs</dt><dd>${host.cpus()}</dd></div>
    @for(var wait : card.waits().entrySet())
      <div><dt>${wait.getKey()}</dt><dd>${LatencyText.span(wait.getValue())}</dd></div>
    @endfor
    @if(host.device() != null)
      <div><dt>Device <bdi>${host.device().name()}</bdi></dt><dd>${MachineCard.activity(host.device())}</dd></div>
    @endif
  </dl>
  <p class="muted note">Times and counts are totals since boot. Pressure is the time in which some task waited.</p>
</details>
