@import io.etcdprobe.export.html.Formats
@import io.etcdprobe.export.text.ProtectionText

@param ProtectionText text
!{var event = text.latest();}
<section id="protection" class="card protection" aria-label="protection">
  @if(text.suspended())
    <span><b class="remark">Protection ${text.state()}</b> <a href="runbook#etcdprobeprotectionsuspended">Runbook</a></span>
  @else
    <b>Protection ${text.state()}</b>
  @endif
  @if(!text.recovering().isEmpty())
    <bdi>${text.recovering()}.</bdi>
  @endif
  @if(event == null)
    <span class="muted">No decision since the start.</span>
  @else
    <span>
      <time class="age" datetime="${event.time().toString()}" title="${Formats.utc(event.time())}">${text.age(event)}</time>
      <span class="tag">${event.reason().key()}</span>
      <bdi>${event.text()}</bdi>
    </span>
    @if(!ProtectionText.latencies(event).isEmpty())
      <span class="muted">Median write: ${ProtectionText.latencies(event)}</span>
    @endif
  @endif
</section>
