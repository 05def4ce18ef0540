package io.etcdprobe.cli.defrag;

import io.etcdprobe.core.availability.ClusterAvailability;
import io.etcdprobe.core.availability.FreeSpace;
import io.etcdprobe.core.availability.MemberAvailability;
import io.etcdprobe.core.availability.ServingState;
import io.etcdprobe.core.common.installation.InstallationKind;
import io.etcdprobe.core.defrag.Databases;
import io.etcdprobe.core.finding.MemberReport;
import io.etcdprobe.core.finding.UnwatchedMember;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.member.Alarm;
import io.etcdprobe.core.member.Buckets;
import io.etcdprobe.core.member.EtcdMetric;
import io.etcdprobe.core.member.MetricsReading;
import io.etcdprobe.core.member.ReadError;
import io.etcdprobe.core.member.ReadResult;
import io.etcdprobe.core.member.StatusReading;
import io.etcdprobe.core.watch.space.StoredData;
import io.etcdprobe.watch.client.grpc.MemberDatabase;
import io.etcdprobe.watch.client.grpc.StoredKeys;
import io.etcdprobe.watch.engine.ClusterProbe;
import io.etcdprobe.watch.live.loop.Canary;
import io.etcdprobe.watch.live.loop.MemberSource;
import io.etcdprobe.watch.live.loop.MemberSources;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Reads the current state of all members' databases. The engine finds the members, but its sizes
 * are too old to decide on.
 */
final class DatabaseReader implements AutoCloseable {

  /**
   * How long to retry. The engine needs a few rounds to find the members, and a member is slow
   * while it catches up after its pause.
   */
  private static final Duration PATIENCE = Duration.ofSeconds(20);

  /** The least number of attempts, because one can take very long on a busy machine. */
  private static final int ATTEMPTS = 6;

  private static final long RETRY_MILLIS = 500;

  private static final Set<InstallationKind> KUBERNETES =
      Set.of(InstallationKind.KUBEADM, InstallationKind.K3S, InstallationKind.RKE2);

  private static final Duration COUNT_KEYS = Duration.ofSeconds(3);

  private final ClusterProbe probe;
  private final MemberSources sources;
  private final Supplier<Map<String, FreeSpace>> reported;
  private final CountDownLatch stop;

  /** The endpoints and their connections, by member ID. */
  private final Map<String, URI> endpoints = new HashMap<>();

  private final Map<String, MemberDatabase> connections = new HashMap<>();

  /** The error of the latest attempt, if a request failed. */
  private @Nullable ReadError error;

  /**
   * Creates a reader.
   *
   * @param reported returns the free space by member ID, if this process can see no volume
   */
  DatabaseReader(
      ClusterProbe probe,
      MemberSources sources,
      Supplier<Map<String, FreeSpace>> reported,
      CountDownLatch stop) {
    this.reported = reported;
    this.probe = probe;
    this.sources = sources;
    this.stop = stop;
  }

  /** Reads all members, and retries if one fails. */
  Databases read() throws InterruptedException {
    long deadline = System.nanoTime() + PATIENCE.toNanos();
    for (int attempt = 1; ; attempt++) {
      Databases cluster = read(probe.evaluateWithFreeSpace());
      boolean down = error != null && error.unconnected();
      if ((cluster.failure() == null && (attempt >= ATTEMPTS || !awaitsApiServers()))
          || refusal() != null
          || (attempt >= ATTEMPTS && (down || System.nanoTime() - deadline >= 0))
          || stop.await(RETRY_MILLIS, TimeUnit.MILLISECONDS)) {
        return cluster;
      }
    }
  }

  /** Returns whether it is still open if Kubernetes uses the cluster. */
  private boolean awaitsApiServers() {
    ClusterAvailability cluster = probe.latest().availability();
    return cluster != null && cluster.kubernetes() != null && cluster.kubernetes().time() == null;
  }

  private Databases read(WatchReport report) throws InterruptedException {
    error = null;
    ClusterAvailability cluster = report.availability();
    if (cluster == null || cluster.listError() != null || cluster.members().isEmpty()) {
      return withoutMemberList();
    }
    if (cluster.members().stream().allMatch(each -> each.freeSpace() == null)) {
      for (Map.Entry<String, FreeSpace> each : reported.get().entrySet()) {
        cluster = cluster.with(each.getKey(), each.getValue());
      }
    }
    List<Databases.Member> members = new ArrayList<>();
    Databases.Failure failure = null;
    List<Alarm> alarms = cluster.alarms();
    long revision = Long.MAX_VALUE;
    MemberDatabase voter = null;
    for (MemberAvailability member : cluster.members()) {
      try {
        MemberDatabase database = connect(member, report);
        members.add(read(member, database));
        if (!member.learner()) {
          voter = database;
          alarms = answer(database.member().alarms());
          revision =
              Math.min(revision, answer(database.member().serializableRead(Canary.DEFAULT_KEY)));
        }
      } catch (Unreadable failed) {
        if (member.learner()) {
          // It neither votes nor is defragmented.
          continue;
        }
        failure =
            new Databases.Failure(
                member.name(),
                String.valueOf(failed.getMessage()),
                member.service().state() == ServingState.DEFRAGMENTING);
        break;
      }
    }
    return new Databases(
        members,
        failure,
        alarms,
        revision,
        failure == null && voter != null && voter.hasHistory(Canary.DEFAULT_KEY, revision),
        // The keys of the API servers expire during NOSPACE.
        report.cluster().apiServers() != null || KUBERNETES.contains(probe.installation().kind()));
  }

  /** Estimates the space of the current keys on a follower. Returns null if that fails. */
  @Nullable Long liveBytes(Databases cluster) throws InterruptedException {
    Databases.Member member =
        Collections.min(
            cluster.members(),
            Comparator.comparing(Databases.Member::learner)
                .thenComparing(Databases.Member::leader));
    try (StoredKeys keys = sources.storedKeys(endpoint(member.id()))) {
      StoredData stored =
          keys.count("", COUNT_KEYS, COUNT_KEYS.multipliedBy(5), () -> stop.getCount() == 0)
              .answer();
      return stored == null || !stored.grouped() ? null : (Long) stored.pageBytes();
    }
  }

  /** Asks the first endpoint directly, to learn why the engine has no member list. */
  private Databases withoutMemberList() {
    String reason = "the member list could not be read";
    try (MemberDatabase first = sources.database(probe.endpoint())) {
      answer(first.member().status());
    } catch (Unreadable failed) {
      reason = String.valueOf(failed.getMessage());
    }
    Databases.Failure failure =
        new Databases.Failure(probe.endpoint().getAuthority(), reason, false);
    return new Databases(List.of(), failure, List.of(), 0, false, false);
  }

  private MemberDatabase connect(MemberAvailability member, WatchReport report) throws Unreadable {
    MemberReport watched =
        report.members().stream()
            .filter(each ->
                each.id().equals(member.id())
                    || (each.id().isEmpty() && each.name().equals(member.name())))
            .findFirst()
            .orElse(null);
    String id = member.id();
    if (watched == null || id == null) {
      throw new Unreadable(
          report.unwatched().stream()
              .filter(each -> each.id().equals(id))
              .map(UnwatchedMember::reason)
              .findFirst()
              .orElse("it has not responded"));
    }
    URI endpoint = URI.create(watched.endpoint());
    if (!endpoint.equals(endpoints.put(id, endpoint))) {
      MemberDatabase replaced = connections.put(id, sources.database(endpoint));
      if (replaced != null) {
        replaced.close();
      }
    }
    return of(id);
  }

  private Databases.Member read(MemberAvailability member, MemberDatabase database)
      throws Unreadable, InterruptedException {
    StatusReading status = answer(database.member().status());
    // A load balancer could send the defragmentation to another member.
    if (!status.memberId().equals(member.id())) {
      throw new Unreadable("another member responds at its URL");
    }
    if (status.leaderId().equals("0")) {
      throw new Unreadable("it has no leader");
    }
    MetricsReading metrics;
    try (MemberSource source = sources.source(endpoint(status.memberId()))) {
      metrics = source.metrics().answer();
    }
    Buckets earlier = metrics == null ? null : metrics.histogram(EtcdMetric.DEFRAG);
    Long quota = status.quotaBytes();
    FreeSpace free = member.freeSpace();
    return new Databases.Member(
        member.name(),
        status.memberId(),
        status.learner(),
        status.leaderId().equals(status.memberId()),
        status.dbBytes(),
        status.dbInUseBytes(),
        metrics != null ? metrics.quotaBytes() : quota != null ? (double) quota : Double.NaN,
        free == null ? null : free.dataBytes(),
        earlier == null || earlier.count() == 0 ? null : Math.round(earlier.mean() * 1e9));
  }

  private <T> T answer(ReadResult<T> result) throws Unreadable {
    error = result.error();
    if (error != null) {
      throw new Unreadable(error.reason());
    }
    return Objects.requireNonNull(result.answer());
  }

  /** Returns the error if the latest reading failed for lack of a login or a permission. */
  @Nullable ReadError refusal() {
    return error != null && error.refusal() ? error : null;
  }

  /** Returns the connection to a member that has been read. */
  MemberDatabase of(String id) {
    return Objects.requireNonNull(connections.get(id));
  }

  /** Returns the endpoint of a member that has been read. */
  URI endpoint(String id) {
    return Objects.requireNonNull(endpoints.get(id));
  }

  @Override
  public void close() {
    connections.values().forEach(MemberDatabase::close);
  }

  private static final class Unreadable extends Exception {
    private static final long serialVersionUID = 1L;

    Unreadable(String message) {
      super(message);
    }
  }
}
