@import io.etcdprobe.core.common.latency.LatencyText
@import io.etcdprobe.core.watch.sidecar.DiskProbeReport
@import io.etcdprobe.core.watch.sidecar.ProbeState
@import io.etcdprobe.export.html.Formats
@import io.etcdprobe.export.html.ResourceCard
@import io.etcdprobe.export.text.Quantity
@import java.time.Duration

@param ResourceCard card
@param DiskProbeReport probe
!{var self = card.self();}
<details id="self" class="card">
  <summary>Resource usage of etcd-probe</summary>
  <dl class="facts">
    @if(card.uptimeSeconds() > 0)
      <div><dt>Uptime</dt><dd>${LatencyText.span(Duration.ofSeconds((long) card.uptimeSeconds()))}</dd></div>
      <div><dt>CPU</dt><dd>${Quantity.percent(card.cpuUsage())} of one CPU on average</dd></div>
    @endif
    <div>
      <dt>Memory</dt>
      <dd>${Quantity.bytes(self.anonymousBytes())} anonymous, ${Quantity.bytes(self.residentBytes())} resident</dd>
    </div>
    <div><dt>Threads</dt><dd>${self.threads()}</dd></div>
    <div><dt>Open files</dt><dd>${self.openDescriptors()}</dd></div>
    <div><dt>Garbage collections</dt><dd>${self.gcCount()}, ${LatencyText.of(self.gcNanos())} in total</dd></div>
    <div><dt>Longest scheduling delay</dt><dd>${LatencyText.of(self.longestDelayNanos())} in the last 15s</dd></div>
    <div><dt>Dropped events</dt><dd>${self.droppedEvents()}</dd></div>
    @if(probe.state() != ProbeState.OFF)
      <div><dt>Disk writes</dt><dd>${Quantity.bytes(probe.bytesPerDay())} a day at the full rate</dd></div>
      <div>
        <dt>Samples</dt>
        <dd>
          ${Formats.grouped(probe.samples())}, ${Formats.grouped(probe.failures())} failed,
          ${Formats.grouped(probe.skipped())} skipped
        </dd>
      </div>
    @endif
  </dl>
</details>
