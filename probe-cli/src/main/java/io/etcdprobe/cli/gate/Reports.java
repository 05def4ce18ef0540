package io.etcdprobe.cli.gate;

import io.etcdprobe.cli.common.UsageException;
import io.etcdprobe.cli.settings.AccessOptions;
import io.etcdprobe.cli.settings.SidecarAddress;
import io.etcdprobe.core.availability.StopHold;
import io.etcdprobe.core.canstop.StopAnswer;
import io.etcdprobe.core.canstop.StopPurpose;
import io.etcdprobe.core.check.PastReport;
import io.etcdprobe.core.check.Retrospect;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.incident.CountedProblem;
import io.etcdprobe.core.incident.Incident;
import io.etcdprobe.core.incident.event.TimeRange;
import io.etcdprobe.core.incident.evidence.ProcessTotals;
import io.etcdprobe.core.risk.RunningRanking;
import io.etcdprobe.core.watch.history.History;
import io.etcdprobe.core.watch.sidecar.SidecarVerdict;
import io.etcdprobe.export.text.watch.HistoryText;
import io.etcdprobe.fsync.ProbeException;
import io.etcdprobe.watch.engine.ClusterProbe;
import io.etcdprobe.watch.engine.HoldFacts;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Provides the cluster reports that {@code can-stop} uses for its answer. The command either
 * monitors the cluster itself or gets the reports from a running sidecar.
 */
public interface Reports {

  /** The usual time between two reports. */
  Duration INTERVAL = Duration.ofMillis(500);

  /**
   * Returns the latest report, and starts collecting new data for later reports.
   *
   * @throws ProbeException if no report is available
   */
  WatchReport next() throws UsageException, ProbeException, InterruptedException;

  /**
   * Returns the member to check if the user did not name a member. Returns an empty string if that
   * default is not known yet.
   */
  String defaultMember();

  /**
   * Returns whether the latest report has the result of the first request to each member, which may
   * be an error.
   */
  boolean ready();

  /** Returns whether the cluster has been observed long enough to notice any problem. */
  boolean mature();

  /** Returns whether an opening burst of requests got enough responses, all of them normal. */
  default boolean settled() {
    return false;
  }

  /** Returns how long to wait before the next call of {@link #next}. */
  default Duration interval() {
    return INTERVAL;
  }

  /** Returns whether a hold has ended, because the latest report shows that its member is back. */
  default boolean ended(StopHold hold) {
    return false;
  }

  /** Returns the latest state of the member that may be stopped, or null if it is unknown. */
  default StopHold.@Nullable BeforeStop beforeStop(StopAnswer yes) {
    return null;
  }

  /** Returns the endpoints of the members that serve, except for the one that may be stopped. */
  default List<URI> remaining(StopAnswer yes) {
    return List.of();
  }

  /** Provides reports from the engine in this process. */
  final class OfProbe implements Reports {
    private final ClusterProbe probe;
    private final History history;
    private final RunningRanking ranking;
    private @Nullable Instant first;

    /** The number of members whose counters have been searched for episodes. */
    private int recalled = -1;

    /**
     * Provides the reports of a probe.
     *
     * @param history the history on this machine, which adds the members' earlier stalls
     */
    public OfProbe(ClusterProbe probe, History history) {
      this.probe = probe;
      this.history = history;
      ranking = new RunningRanking(_ -> history);
    }

    @Override
    public WatchReport next() throws InterruptedException {
      WatchReport report = probe.evaluateForStop();
      first = Objects.requireNonNullElse(first, report.time());
      if (ready() && probe.pastMetrics().size() > recalled) {
        recall(report, first);
      }
      return ranking.addTo(report);
    }

    private History own(WatchReport report) {
      String cluster = report.cluster().id();
      return cluster.isEmpty() ? History.empty(history.time()) : history.of(cluster);
    }

    /** Passes on the stalls that check shows. A count has no date, so it may have just ended. */
    private void recall(WatchReport report, Instant start) {
      List<ProcessTotals> totals = Retrospect.totals(report, probe.pastMetrics());
      recalled = totals.size();
      Retrospect.beforeStop(own(report), totals, report.known())
          .forEach(past -> recall(report, past, start));
    }

    private void recall(WatchReport report, PastReport past, Instant start) {
      // A stall that another member's incident accounts for can still come back.
      Stream.concat(past.warnings().stream(), past.notes().stream().filter(Incident::risk))
          .filter(Incident::unsteady)
          .sorted(Comparator.comparing(each -> each.timeWithStalls().to()))
          .forEach(each -> {
            TimeRange time = each.timeWithStalls();
            String text = "had an incident at " + HistoryText.time(time.to(), start);
            recall(report, each.member(), time, text);
          });
      past.counts().stream()
          .filter(CountedProblem::unsteady)
          .forEach(each ->
              recall(
                  report, each.member(), TimeRange.of(start, start), "stalled at an unknown time"));
    }

    private void recall(WatchReport report, String name, TimeRange time, String text) {
      report.members().stream()
          .filter(member -> member.name().equals(name))
          .forEach(member -> probe.watch().recall(member.id(), time.from(), time.to(), text));
    }

    @Override
    public boolean ended(StopHold hold) {
      return new HoldFacts(probe).ended(hold);
    }

    @Override
    public StopHold.@Nullable BeforeStop beforeStop(StopAnswer yes) {
      return new HoldFacts(probe).before(yes.id(), yes.purpose() == StopPurpose.Kind.DEFRAG);
    }

    @Override
    public List<URI> remaining(StopAnswer yes) {
      return new HoldFacts(probe).endpointsWithout(yes.id());
    }

    @Override
    public String defaultMember() {
      return probe.endpoint().toString();
    }

    @Override
    public boolean ready() {
      return probe.watch().ready();
    }

    @Override
    public boolean mature() {
      return probe.conclusive();
    }

    @Override
    public boolean settled() {
      return probe.watch().surveying() && probe.settled();
    }

    @Override
    public Duration interval() {
      // The survey spends the time between two reports itself.
      return probe.watch().surveying() ? Duration.ZERO : INTERVAL;
    }
  }

  /** Provides reports from a running sidecar. */
  final class OfSidecar implements Reports {

    /** The maximum age of a usable report. A sidecar produces a report every one or two seconds. */
    private static final Duration MAX_REPORT_AGE = Duration.ofSeconds(5);

    /** Keeps one slow response from ending a long wait. */
    private static final int RETRIES = 3;

    private final String address;
    private final AccessOptions access;
    private final Supplier<List<Finding>> others;
    private String member = "";

    /**
     * Provides the reports of the sidecar at the given address.
     *
     * @param access the certificates and user for connecting to the sidecar
     * @param others what other sidecars have found on their own nodes
     */
    public OfSidecar(String address, AccessOptions access, Supplier<List<Finding>> others) {
      this.others = others;
      this.address = address;
      this.access = access;
    }

    @Override
    public WatchReport next() throws UsageException, ProbeException, InterruptedException {
      SidecarVerdict latest = ask(RETRIES);
      member = latest.member();
      return latest
          .watch()
          .withFindings(
              Stream.concat(latest.watch().findings().stream(), others.get().stream()).toList());
    }

    private SidecarVerdict ask(int retries)
        throws UsageException, ProbeException, InterruptedException {
      try {
        return SidecarAddress.ask(address, access, MAX_REPORT_AGE, true);
      } catch (ProbeException failed) {
        if (retries == 0) {
          throw failed;
        }
        return ask(retries - 1);
      }
    }

    @Override
    public String defaultMember() {
      return member;
    }

    @Override
    public boolean ready() {
      return true;
    }

    @Override
    public boolean mature() {
      return true;
    }
  }
}
