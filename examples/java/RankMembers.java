import io.etcdprobe.core.common.timing.ElectionTiming;
import io.etcdprobe.core.risk.MemberRisk;
import io.etcdprobe.core.risk.RiskReport;
import io.etcdprobe.fsync.ProbeException;
import io.etcdprobe.logs.risk.RiskQuery;
import io.etcdprobe.watch.client.access.Access;

/** Ranks the members by their last week. Argument: a Prometheus URL, or a history directory */
void main(String[] args) throws ProbeException {
  Instant now = Instant.now();
  RiskQuery week =
      new RiskQuery(now.minus(Duration.ofDays(7)), now, null, ElectionTiming.DEFAULT, "example");

  RiskReport report =
      args[0].contains("://")
          ? week.ofPrometheus(URI.create(args[0]), "", Access.PLAIN, Map.of())
          : week.ofHistory(Path.of(args[0]));
  IO.println(report.status());
  for (MemberRisk member : report.members()) {
    IO.println(member.name() + " " + member.status());
  }
}
