@import io.etcdprobe.core.common.latency.LatencyText
@import io.etcdprobe.core.finding.WatchReport
@import io.etcdprobe.export.html.FindingCard
@import io.etcdprobe.export.html.Formats
@import io.etcdprobe.export.text.FindingAge

@param WatchReport watch
<section id="findings" aria-label="findings">
  @if(!watch.findings().isEmpty())
    <h2>Findings</h2>
  @endif
  @for(var finding : watch.findings())
    !{var card = new FindingCard(finding);}
    <details id="${card.id()}" class="card finding ${card.look().style()}">
      <summary>
        <span class="badge">${card.look().word()}</span> <bdi>${card.title()}</bdi>
        <span class="age">for ${LatencyText.span(FindingAge.of(finding, watch))}</span>
      </summary>
      @template.watch.steps(card)
      <dl class="evidence">
        <div>
          <dt>since</dt>
          <dd><time datetime="${finding.since().toString()}">${Formats.utc(finding.since())}</time></dd>
        </div>
        @for(var evidence : finding.evidence())
          <div>
            <dt><bdi>${FindingCard.name(evidence)}</bdi></dt>
            <dd>${FindingCard.value(evidence)}</dd>
          </div>
        @endfor
      </dl>
    </details>
  @endfor
</section>
