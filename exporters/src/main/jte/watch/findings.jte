@import io.etcdprobe.core.common.latency.LatencyText
@import io.etcdprobe.core.finding.WatchReport
@import io.etcdprobe.core.finding.WatchStatus
@import io.etcdprobe.export.html.FindingCard
@import io.etcdprobe.export.html.Formats
@import io.etcdprobe.export.text.Quantity

@param WatchReport watch
<section aria-labelledby="findings">
  <h2 id="findings">Findings</h2>
  @if(watch.findings().isEmpty())
    @if(watch.status() == WatchStatus.UNKNOWN)
      <p class="card quiet">Unknown: ${watch.whyUnknown()}.</p>
    @else
      <p class="card quiet">Nothing is wrong.</p>
    @endif
  @endif
  @for(var finding : watch.findings())
    !{var card = new FindingCard(finding, watch.time());}
    <article class="card finding ${card.look().style()}">
      <h3><span class="badge">${card.look().word()}</span> <bdi>${finding.member()}</bdi>: ${finding.cause().text()}</h3>
      <p><bdi>${finding.text()}</bdi></p>
      @if(!finding.impact().isEmpty())
        <p><strong>Impact: </strong><bdi>${finding.impact()}</bdi></p>
      @endif
      @if(!finding.advice().isEmpty())
        <p class="advice"><strong>What to do: </strong><bdi>${finding.advice()}</bdi></p>
      @endif
      <p class="muted">
        For ${LatencyText.span(card.age())}, since
        <time datetime="${finding.since().toString()}">${Formats.utc(finding.since())}</time>
      </p>
      @if(!finding.evidence().isEmpty())
        <dl class="evidence">
          @for(var evidence : finding.evidence())
            <div>
              <dt><bdi>${FindingCard.name(evidence)}</bdi></dt>
              <dd><b>${FindingCard.value(evidence)}</b><span class="under"><bdi>${evidence.source()}</bdi></span></dd>
            </div>
          @endfor
        </dl>
      @endif
    </article>
  @endfor
</section>
