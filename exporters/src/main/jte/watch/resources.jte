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
<section aria-labelledby="self">
  <h2 id="self">etcd-probe itself</h2>
  <dl class="card facts">
    @if(card.uptimeSeconds() > 0)
      <div><dt>Running for</dt><dd>${LatencyText.span(Duration.ofSeconds((long) card.uptimeSeconds()))}</dd></div>
      <div><dt>Processor</dt><dd>${Quantity.percent(card.cpuUsage())} of one, on average</dd></div>
    @endif
    <div>
      <dt>Memory</dt>
      <dd>${Quantity.bytes(self.anonymousBytes())} of its own, ${Quantity.bytes(self.residentBytes())} with files</dd>
    </div>
    <div><dt>Threads</dt><dd>${self.threads()}</dd></div>
    <div><dt>Open descriptors</dt><dd>${self.openDescriptors()}</dd></div>
    <div><dt>Garbage collections</dt><dd>${self.gcCount()}, ${LatencyText.of(self.gcNanos())} together</dd></div>
    <div><dt>Woke late by</dt><dd>${LatencyText.of(self.longestDelayNanos())} at most in 15 s</dd></div>
    <div><dt>Events lost</dt><dd>${self.droppedEvents()}</dd></div>
    @if(probe.state() != ProbeState.OFF)
      <div><dt>Written to the disk</dt><dd>${Quantity.bytes(probe.bytesPerDay())} a day at the full rate</dd></div>
      <div>
        <dt>Samples</dt>
        <dd>
          ${Formats.grouped(probe.samples())}, ${Formats.grouped(probe.failures())} failed,
          ${Formats.grouped(probe.skipped())} left out
        </dd>
      </div>
    @endif
  </dl>
</section>
