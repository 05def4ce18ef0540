@import io.etcdprobe.export.html.FindingCard
@import io.etcdprobe.export.html.Span

@param FindingCard card
!{var finding = card.finding();}
<p><bdi>${finding.text()}</bdi></p>
<dl class="steps">
  @if(!finding.impact().isEmpty())
    <dt>Impact</dt>
    <dd><bdi>${finding.impact()}</bdi></dd>
  @endif
  <dt>Next</dt>
  <dd>
    <bdi>@template.watch.spans(Span.ofAdvice(finding.advice()))</bdi>
    <a href="${card.runbook()}">Runbook: ${finding.cause().text()}</a>
  </dd>
</dl>
