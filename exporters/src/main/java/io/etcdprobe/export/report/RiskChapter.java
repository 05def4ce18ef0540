package io.etcdprobe.export.report;

import io.etcdprobe.core.risk.MemberRisk;
import io.etcdprobe.core.risk.RiskReport;
import io.etcdprobe.export.text.risk.RiskSummary;
import java.time.Instant;
import java.util.Objects;
import java.util.stream.Collectors;

/** The report chapter for a result of {@code etcd-probe risk}. */
public record RiskChapter(RiskReport result) implements Chapter {

  @Override
  public ResultSummary headline() {
    return ResultSummary.of(
        result.status(),
        "the outlook for",
        result.members().isEmpty()
            ? "etcd"
            : result.members().stream().map(MemberRisk::name).collect(Collectors.joining(", ")),
        new RiskSummary(result).headline(),
        Objects.requireNonNullElse(result.from(), Instant.EPOCH));
  }

  @Override
  public String template() {
    return "report/risk.jte";
  }
}
