@import io.etcdprobe.core.common.latency.LatencyText
@import io.etcdprobe.export.html.StatusStyle
@import io.etcdprobe.export.report.PreflightChapter
@import io.etcdprobe.export.report.Sentence

@import io.etcdprobe.export.text.preflight.PreflightSummary
@param PreflightChapter chapter
@param String id
!{var result = chapter.result();}
@template.report.footer("Impact", PreflightSummary.impact(result))
@template.report.footer("Next", PreflightSummary.next(result))
@if(!result.pairs().isEmpty())
  <p class="lead">Each member sent UDP packets, small TCP messages and large requests to every other member.</p>

  <section aria-labelledby="${id}-paths">
    <h3 id="${id}-paths">Links between the members</h3>
    <div class="card wide">
      !{var columns = chapter.columns();}
      <table class="members">
        <thead>
          <tr>
            <th scope="col">From</th>
            @for(String to : columns)
              <th scope="col" class="number">to <bdi>${to}</bdi></th>
            @endfor
          </tr>
        </thead>
        <tbody>
          @for(String from : result.members())
            <tr>
              <th scope="row"><bdi>${from}</bdi></th>
              @for(String to : columns)
                !{var path = chapter.path(from, to).orElse(null);}
                @if(path == null)
                  <td class="number none">–</td>
                @else
                  !{var look = StatusStyle.of(path.status());}
                  <td class="number" data-title="to ${to}">
                    <span>
                      <span class="badge ${look.style()}">${look.sign()} ${path.status().name()}</span>
                      <span class="under">${path.p99Nanos() == null ? "no response" : LatencyText.of(path.p99Nanos())}</span>
                    </span>
                  </td>
                @endif
              @endfor
            </tr>
          @endfor
        </tbody>
      </table>
    </div>
    <p class="muted note">The time is the p99 of the round trip.</p>
  </section>

  @if(!chapter.problems().isEmpty())
    <section aria-labelledby="${id}-wrong">
      <h3 id="${id}-wrong">Problems</h3>
      @for(var path : chapter.problems())
        <div class="card finding ${StatusStyle.of(path.status()).style()}">
          <h4><bdi>${path.ends().from()}</bdi> to <bdi>${path.target()}</bdi></h4>
          @for(var check : path.open())
            !{var look = StatusStyle.of(check.status());}
            <p>
              <span class="badge ${look.style()}">${look.sign()} ${check.name().key()}</span>
              <bdi>${check.reason()}</bdi>@if(check.waived()) (ignored)@endif.
            </p>
            @if(check.advice() != null && !check.waived())
              @template.report.footer("Next", check.advice())
            @endif
          @endfor
        </div>
      @endfor
    </section>
  @endif

  <section aria-labelledby="${id}-timing">
    <h3 id="${id}-timing">Timing flags for etcd</h3>
    <div class="card">
      @if(result.advice().timing() != null)
        @template.report.command(PreflightChapter.flags(result.advice().timing()))
      @endif
      <p><bdi>${Sentence.of(chapter.timingAdvice())}</bdi></p>
    </div>
  </section>
@endif

<section aria-labelledby="${id}-again">
  <h3 id="${id}-again">Measure again</h3>
  <div class="card">
    @template.report.command(chapter.command())
    <p class="muted">
      First start etcd-probe preflight listen on each member. Made by etcd-probe ${result.tool().version()} for
      ${PreflightChapter.flags(result.timing())}, started ${result.start().toString()}.
    </p>
  </div>
</section>
