@import io.etcdprobe.core.common.latency.LatencyText
@import io.etcdprobe.core.common.latency.Phase
@import io.etcdprobe.export.html.StatusStyle
@import io.etcdprobe.export.report.DiskChapter
@import io.etcdprobe.export.report.Sentence
@import io.etcdprobe.export.text.Quantity
@import io.etcdprobe.export.text.disk.DiskAdvice
@import io.etcdprobe.export.text.disk.DiskCommandText
@import io.etcdprobe.export.text.disk.DiskHeader
@import io.etcdprobe.export.text.disk.ForecastText
@import io.etcdprobe.export.text.disk.NoiseText

@param DiskChapter chapter
@param String id
!{var report = chapter.report();}
@template.report.footer(DiskAdvice.impact(report), DiskAdvice.next(report))
<p class="lead">
  Measured @if(report.host().name() != null)on <b>${report.host().name()}</b>@endif with Linux ${report.host().kernel()}:
  ${report.target().fileSystem()} on ${report.target().mountSource()}. ${chapter.workload()}
</p>

<section aria-labelledby="${id}-why">
  <h3 id="${id}-why">Checks</h3>
  <div class="card reasons">
    @for(var reason : chapter.reasons())
      !{var look = StatusStyle.of(reason.status());}
      <div class="reason ${look.style()}">
        <p><span class="badge">${look.sign()} ${reason.status().name()}</span> <bdi>${reason.text()}</bdi></p>
        @if(reason.chart() != null)
          @template.common.plot(reason.chart(), id + "-strip" + reason.chartNumber())
        @endif
      </div>
    @endfor
    @for(var note : chapter.notes())
      <div class="reason info">
        <p><span class="badge">i Note</span> <bdi>${note.text()}</bdi>@if(!note.advice().isEmpty()). @template.report.advice(note.advice())@endif</p>
      </div>
    @endfor
  </div>
  <p class="muted note">The dot is the measured value, and the line is its 95% confidence interval.</p>
</section>

@if(!report.latency(Phase.WAL_FSYNC).isEmpty())
  <section aria-labelledby="${id}-slow">
    <h3 id="${id}-slow">Latency percentiles</h3>
    <div class="card">
      <div class="columns">
        @for(var percentiles : chapter.percentiles())
          !{var profile = percentiles.profile();}
          <figure>
            <h4>${percentiles.name()}</h4>
            @template.common.plot(percentiles.chart(), id + "-" + percentiles.id())
            <figcaption>
              Half took at most ${LatencyText.of(profile.quantileNanos(0.5))}, the longest (circle)
              ${LatencyText.of(profile.maxNanos())}.
              ${Quantity.count(profile.count(), "sample", "samples")},
              so the curve ends at ${percentiles.highest()}.
            </figcaption>
          </figure>
        @endfor
      </div>
      @template.report.phases(chapter.phases())
      @if(!report.latency(Phase.SEGMENT_CUT).isEmpty())
        <p class="muted">Switching to a new WAL file took up to ${LatencyText.of(report.latency(Phase.SEGMENT_CUT).maxNanos())}.</p>
      @endif
    </div>
  </section>

  <section aria-labelledby="${id}-time">
    <h3 id="${id}-time">Over time</h3>
    <div class="card">
      @if(report.timeline().points().isEmpty())
        <p class="quiet">This result has no timeline.</p>
      @else
        <figure>
          @template.common.plot(chapter.timeline(), id + "-run")
          <figcaption>
            Time since the start of the measurement. For latencies, each grid line is ten times the one below it.
          </figcaption>
        </figure>
      @endif
      @if(!report.stalls().isEmpty())
        @template.common.stalls(chapter.stalls(), chapter.stallCaption())
      @endif
    </div>
  </section>
@endif

@if(ForecastText.isUseful(report))
  <section aria-labelledby="${id}-day">
    <h3 id="${id}-day">Forecast</h3>
    <div class="card">
      <p>${Sentence.of(ForecastText.of(report))}</p>
    </div>
  </section>
@endif

<div class="pair">
  <section aria-labelledby="${id}-disk">
    <h3 id="${id}-disk">The disk</h3>
    <dl class="card facts">
      <div><dt>Directory</dt><dd>${report.target().path()}</dd></div>
      <div><dt>File system</dt><dd>${DiskHeader.fileSystem(report.target())}</dd></div>
      <div><dt>Device</dt><dd>${DiskHeader.device(report.target())}</dd></div>
    </dl>
  </section>
  <section aria-labelledby="${id}-noise">
    <h3 id="${id}-noise">Host activity</h3>
    <dl class="card facts">
      @for(var noise : NoiseText.of(report.host()).entrySet())
        <div><dt>${noise.getKey()}</dt><dd>${noise.getValue()}</dd></div>
      @endfor
    </dl>
  </section>
</div>

<section aria-labelledby="${id}-again">
  <h3 id="${id}-again">Measure again</h3>
  <div class="card">
    @template.report.command(chapter.command())
    <p>
      To confirm the result with fio, run this while no etcd uses the disk, and read its sync percentiles.
      @if(!DiskCommandText.fioP99(report).isEmpty())
        Expect a p99 of about ${DiskCommandText.fioP99(report)}. It differs from the p99 above, because fio neither pauses
        between writes nor commits a database.
      @endif
    </p>
    @template.report.command(DiskCommandText.fio(report))
    <p class="muted">
      Generated by etcd-probe ${report.tool().version()} on Linux ${report.host().kernel()}, started
      ${report.start().toString()} after ${LatencyText.of(report.workload().warmupNanos())} of warm-up.
    </p>
  </div>
</section>
