package io.etcdprobe.watch.live.fleet;

import io.etcdprobe.core.attribution.host.SidecarUsers;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.MemberReport;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.member.ReadError.Kind;
import io.etcdprobe.watch.client.access.AccessException;
import io.etcdprobe.watch.client.parse.SourceException;
import io.etcdprobe.watch.live.timer.SleepClock;
import java.net.URI;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Queries the sidecars of a cluster's members to find out which processes used the disk, CPU or
 * memory, and for the member's longest stall in the sidecar's history. A sidecar is queried often
 * only while its member has a finding about one of these resources. This class is not thread-safe.
 */
final class Sidecars implements AutoCloseable {

  /** The interval between two requests to a sidecar whose member has a finding. */
  static final long INTERVAL_NANOS = 10_000_000_000L;

  /** The interval between two requests to any other sidecar. */
  private static final long QUIET_INTERVAL_NANOS = 60 * INTERVAL_NANOS;

  /**
   * The error shown if a sidecar requires a login. The cluster's user name and password are sent
   * only to etcd, never to a sidecar.
   */
  private static final String PASSWORD =
      "it requires a password, but a fleet sends none. Require a client certificate instead"
          + " (client_auth_type)";

  /** Fetches the latest report from a sidecar. */
  @FunctionalInterface
  interface Source {

    /**
     * Requests the sidecar's latest report and blocks until it arrives.
     *
     * @param plan the cluster plan, which provides the certificates
     * @param address the address of the sidecar
     * @throws SourceException if the sidecar returns no report. The message is meant for the user.
     * @throws AccessException if the certificates cannot be used
     */
    WatchReport latest(ClusterPlan plan, URI address)
        throws SourceException, AccessException, InterruptedException;
  }

  private final ClusterPlan plan;
  private final SleepClock clock;
  private final Source source;

  /** The sidecars, by member name. */
  private final Map<String, Sidecar> active = new HashMap<>();

  Sidecars(ClusterPlan plan, SleepClock clock, Source source) {
    this.plan = plan;
    this.clock = clock;
    this.source = source;
  }

  /**
   * Holds a sidecar's report and the time at which it arrived.
   *
   * @param received the arrival time, on the same clock as the cluster's findings
   */
  private record Response(WatchReport report, Instant received) {}

  /** A member's longest stall according to its sidecar, and the monotonic time of that response. */
  private record Stall(long nanos, long receivedNanos) {}

  /** Tracks the requests to one sidecar and its latest response. */
  private final class Sidecar {

    private final URI address;
    private @Nullable Thread thread;
    private long requestedAt;

    /** Whether the member has a finding that the sidecar may know more about. */
    private volatile boolean concerned;

    // These fields are written by the request thread.
    private volatile @Nullable Response latest;
    private volatile @Nullable Stall stall;
    private volatile String trouble = "";

    private Sidecar(URI address) {
      this.address = address;
    }

    private void requestIfDue(String memberId, boolean hasFinding, Runnable onResponse) {
      long now = clock.nanoTime();
      boolean began = hasFinding && !concerned;
      concerned = hasFinding;
      if (began || !concerned) {
        latest = null;
        trouble = "";
      }
      if (thread == null
          || began
          || now - requestedAt >= (concerned ? INTERVAL_NANOS : QUIET_INTERVAL_NANOS)) {
        end();
        requestedAt = now;
        thread =
            clock.start(Thread.ofVirtual().name("sidecar"), () -> request(memberId, onResponse));
      }
    }

    private void request(String memberId, Runnable onResponse) {
      try {
        WatchReport report = source.latest(plan, address);
        latest = concerned ? new Response(report, clock.instant()) : null;
        stall =
            report.members().stream()
                .filter(member -> member.id().equals(memberId))
                .flatMap(member -> Stream.ofNullable(member.longestStallNanos()))
                .map(nanos -> new Stall(nanos, clock.nanoTime()))
                .findFirst()
                .orElse(null);
        trouble = "";
      } catch (SourceException failed) {
        trouble =
            failed.kind() == Kind.UNAUTHENTICATED ? PASSWORD : String.valueOf(failed.getMessage());
      } catch (AccessException | IllegalArgumentException failed) {
        trouble = String.valueOf(failed.getMessage());
      } catch (InterruptedException ended) {
        return;
      }
      onResponse.run();
    }

    private MemberReport complete(MemberReport member) {
      Stall known = stall;
      return known != null && clock.nanoTime() - known.receivedNanos() < 3 * QUIET_INTERVAL_NANOS
          ? member.withStall(known.nanos())
          : member;
    }

    private Finding complete(Finding finding) {
      Response response = latest;
      // Use the sidecar's response only if it is recent and arrived after the finding began. The
      // sidecar names a process only during a stall, so an old response may name the process of an
      // earlier stall.
      boolean current =
          response != null
              && !response.received().isBefore(finding.since())
              && clock.instant().isBefore(response.received().plusNanos(2 * INTERVAL_NANOS));
      return response != null && current
          ? SidecarUsers.complete(finding, response.report())
          : finding;
    }

    private void end() {
      if (thread != null) {
        thread.interrupt();
      }
    }
  }

  /**
   * Returns a copy of the report with process names added to its findings. These are the processes
   * that used the disk, CPU or memory. The members get the stalls that their sidecars know. Uses
   * only the sidecar responses that have already arrived.
   *
   * @param onResponse a callback that runs on another thread when a request to a sidecar completes
   */
  WatchReport complete(WatchReport report, Runnable onResponse) {
    Set<String> concerned =
        report.findings().stream()
            .filter(SidecarUsers::mayKnow)
            .map(Finding::member)
            .collect(Collectors.toSet());
    List<String> names = report.members().stream().map(MemberReport::name).toList();
    active
        .entrySet()
        .removeIf(each -> {
          boolean over = !names.contains(each.getKey());
          if (over) {
            each.getValue().end();
          }
          return over;
        });
    for (MemberReport member : report.members()) {
      URI address = plan.sidecars().of(URI.create(member.endpoint()));
      boolean hasFinding = concerned.contains(member.name());
      if (address != null && (hasFinding || !member.id().isEmpty())) {
        Sidecar known = active.get(member.name());
        if (known != null && !known.address.equals(address)) {
          known.end();
          known = null;
        }
        Sidecar sidecar = known == null ? new Sidecar(address) : known;
        active.put(member.name(), sidecar);
        sidecar.requestIfDue(member.id(), hasFinding, onResponse);
      }
    }
    return active.isEmpty()
        ? report
        : report
            .withFindings(report.findings().stream().map(this::complete).toList())
            .withMembers(report.members().stream().map(this::complete).toList());
  }

  private MemberReport complete(MemberReport member) {
    Sidecar sidecar = active.get(member.name());
    return sidecar == null ? member : sidecar.complete(member);
  }

  private Finding complete(Finding finding) {
    Sidecar sidecar = active.get(finding.member());
    return sidecar == null ? finding : sidecar.complete(finding);
  }

  /**
   * Returns one sentence that explains why a sidecar is not responding, or an empty string if all
   * respond. A sidecar is considered only if its member has a warning or a critical finding.
   */
  String trouble(WatchReport report) {
    return report.findings().stream()
        .filter(finding -> finding.severity() != Severity.INFO && SidecarUsers.mayKnow(finding))
        .map(finding -> trouble(finding.member()))
        .filter(trouble -> !trouble.isEmpty())
        .findFirst()
        .orElse("");
  }

  private String trouble(String member) {
    Sidecar sidecar = active.get(member);
    return sidecar == null || sidecar.trouble.isEmpty()
        ? ""
        : "the sidecar of " + member + ": " + sidecar.trouble;
  }

  @Override
  public void close() {
    active.values().forEach(Sidecar::end);
  }
}
