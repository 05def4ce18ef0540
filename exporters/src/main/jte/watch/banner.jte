@import io.etcdprobe.core.common.latency.LatencyText
@import io.etcdprobe.core.common.limit.Status
@import io.etcdprobe.export.html.StatusStyle
@import io.etcdprobe.export.html.WatchBanner
@import io.etcdprobe.export.html.Week

@param WatchBanner verdict
@param Week week = null
!{var look = StatusStyle.of(verdict.report().status());}
!{var lead = verdict.lead();}
<section id="verdict" class="verdict ${look.style()}" aria-label="status">
  <h2>
    <span class="status">${look.word()}</span> <bdi>${verdict.title()}</bdi>
    @if(verdict.age() != null)
      <span class="age">for ${LatencyText.span(verdict.age())}</span>
    @endif
  </h2>
  @if(lead != null)
    @template.watch.steps(lead)
  @elseif(verdict.report().status() == Status.UNKNOWN && !verdict.report().provisional())
    <p><bdi>${verdict.firstError()}</bdi></p>
    <dl class="steps">
      <dt>Next</dt>
      <dd>@template.watch.doubt(verdict.report()) <a href="runbook#etcdprobeblind">Runbook</a></dd>
    </dl>
  @endif
  @if(!verdict.others().isEmpty())
    <dl class="steps">
      <dt>Also</dt>
      <dd class="also">
        @for(var other : verdict.others())
          <a href="#${other.id()}"><span class="badge ${other.look().style()}">${other.look().word()}</span> <bdi>${other.title()}</bdi></a>
        @endfor
        @if(verdict.omitted() > 0)
          <a href="#findings">${verdict.omitted()} more</a>
        @endif
      </dd>
    </dl>
  @endif
  @if(week != null)
    @template.watch.past(week)
  @endif
</section>
