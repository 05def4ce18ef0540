@import io.etcdprobe.core.risk.RiskReport
@import io.etcdprobe.export.text.risk.RiskSummary

@param RiskReport report
<section id="risk" aria-label="risk">
  <h2>Risk</h2>
  <div class="card">
    <p><bdi>${new RiskSummary(report).headline()}</bdi>.</p>
    @template.common.ranking(report)
  </div>
</section>
