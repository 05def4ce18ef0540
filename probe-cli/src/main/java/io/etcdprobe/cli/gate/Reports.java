package io.etcdprobe.cli.gate;

import io.etcdprobe.cli.common.UsageException;
import io.etcdprobe.cli.settings.AccessOptions;
import io.etcdprobe.cli.settings.SidecarAddress;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.watch.history.History;
import io.etcdprobe.core.watch.history.LongestStalls;
import io.etcdprobe.core.watch.sidecar.SidecarVerdict;
import io.etcdprobe.fsync.ProbeException;
import io.etcdprobe.watch.engine.ClusterProbe;
import java.time.Duration;
import java.util.Collections;
import java.util.List;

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

  /**
   * Provides reports from the engine in this process.
   *
   * @param history the history on this machine, which adds the members' earlier stalls
   */
  record OfProbe(ClusterProbe probe, History history) implements Reports {
    @Override
    public WatchReport next() {
      WatchReport report = probe.evaluateForStop();
      String cluster = report.cluster().id();
      return cluster.isEmpty() ? report : LongestStalls.of(history.of(cluster)).addTo(report);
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
      return probe.watch().expediting() && probe.settled();
    }

    @Override
    public Duration interval() {
      return Collections.min(List.of(INTERVAL, probe.interval()));
    }
  }

  /** Provides reports from a running sidecar. */
  final class OfSidecar implements Reports {

    /** The maximum age of a usable report. A sidecar produces a report every one or two seconds. */
    private static final Duration MAX_REPORT_AGE = Duration.ofSeconds(5);

    private final String address;
    private final AccessOptions access;
    private String member = "";

    /**
     * Provides the reports of the sidecar at the given address.
     *
     * @param access the certificates and user for connecting to the sidecar
     */
    public OfSidecar(String address, AccessOptions access) {
      this.address = address;
      this.access = access;
    }

    @Override
    public WatchReport next() throws UsageException, ProbeException, InterruptedException {
      SidecarVerdict latest = SidecarAddress.ask(address, access, MAX_REPORT_AGE, true);
      member = latest.member();
      return latest.watch();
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
