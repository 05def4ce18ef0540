package io.etcdprobe.watch.live.load;

import io.etcdprobe.core.attribution.keys.DatabaseGrowth;
import io.etcdprobe.core.attribution.keys.KeyActivity;
import io.etcdprobe.core.attribution.keys.MemberLoad;
import io.etcdprobe.core.attribution.keys.RaftTraffic;
import io.etcdprobe.core.attribution.keys.StoredReport;
import io.etcdprobe.core.attribution.keys.TopReport;
import io.etcdprobe.core.common.json.Tool;
import io.etcdprobe.core.member.Alarm;
import io.etcdprobe.core.member.ClientLoad;
import io.etcdprobe.core.member.MetricsReading;
import io.etcdprobe.core.member.ReadResult;
import io.etcdprobe.core.member.StatusReading;
import io.etcdprobe.core.watch.space.DatabaseSpace;
import io.etcdprobe.core.watch.space.SpaceAdvice;
import io.etcdprobe.core.watch.space.StoredData;
import io.etcdprobe.core.watch.window.DatabaseSize;
import io.etcdprobe.watch.client.grpc.KeyWatch;
import io.etcdprobe.watch.client.grpc.StoredKeys;
import io.etcdprobe.watch.live.loop.MemberSource;
import io.etcdprobe.watch.live.loop.MemberSources;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Counts a cluster's writes by running an etcd watch on one member. At the same time, it measures
 * how much the database grows on each of the given members. It can also count the stored keys.
 */
public final class TopReader {

  private static final long READ_EVERY_NANOS = 2_000_000_000L;

  private final MemberSources sources;
  private final List<Member> members = new ArrayList<>();
  private final CountDownLatch stopped = new CountDownLatch(1);
  private volatile @Nullable KeyWatch watch;

  /**
   * Creates a reader for the given members.
   *
   * @param sources creates the connections
   * @param endpoints the client URLs, at least one
   * @throws IllegalArgumentException if an endpoint is not a client URL. The message is meant for
   *     the user.
   */
  public TopReader(MemberSources sources, List<URI> endpoints) {
    this.sources = sources;
    endpoints.forEach(endpoint -> members.add(new Member(endpoint, sources.source(endpoint))));
  }

  /**
   * Stops the measurement early from another thread. The result contains what has been counted so
   * far.
   */
  public void stop() {
    stopped.countDown();
    KeyWatch running = watch;
    if (running != null) {
      running.stop();
    }
  }

  /**
   * Counts the writes and returns the report, or a one-line error for the user. Call this method
   * only once.
   *
   * @param nanos the duration of the measurement, greater than 0
   */
  public ReadResult<TopReport> read(Tool tool, KeyWatch.Request request, long nanos)
      throws InterruptedException {
    try {
      URI endpoint = preferredMember().endpoint;
      KeyWatch keys = sources.keyWatch(endpoint);
      watch = keys;
      if (stopped.getCount() == 0) {
        keys.stop();
      }
      members.forEach(Member::start);
      ReadResult<KeyActivity> counted = keys.run(request, nanos);
      stopped.countDown();
      List<DatabaseGrowth> databases = new ArrayList<>();
      List<MemberLoad> loads = new ArrayList<>();
      RaftTraffic raft = null;
      for (Member member : members) {
        DatabaseGrowth database = member.end();
        if (database != null) {
          databases.add(database);
        }
        if (member.load != null) {
          loads.add(new MemberLoad(member.endpoint.toString(), member.load));
        }
        if (member.raft != null && (raft == null || member.endpoint.equals(endpoint))) {
          raft = member.raft;
        }
      }
      KeyActivity activity = counted.answer();
      return activity == null
          ? ReadResult.failed(
              counted.startNanos(), counted.endNanos(), Objects.requireNonNull(counted.error()))
          : ReadResult.answered(
              counted.startNanos(),
              counted.endNanos(),
              new TopReport(
                  tool, Instant.now(), endpoint.toString(), activity, databases, raft, loads));
    } finally {
      members.forEach(member -> member.source.close());
    }
  }

  /**
   * Counts the stored keys and returns the report, or a one-line error for the user. Call this
   * method only once, and instead of {@link #read}.
   *
   * <p>The times are those of {@link StoredKeys#count}. A compaction starts the count again, at
   * most twice.
   */
  public ReadResult<StoredReport> readStored(
      Tool tool, String prefix, Duration usual, Duration longest) throws InterruptedException {
    Member member = preferredMember();
    try (StoredKeys keys = sources.storedKeys(member.endpoint)) {
      for (int attempt = 1; ; attempt++) {
        StatusReading status = member.source.status().answer();
        MetricsReading metrics = member.source.metrics().answer();
        ReadResult<StoredData> counted =
            keys.count(prefix, usual, longest, () -> stopped.getCount() == 0);
        if (!StoredKeys.compacted(counted) || attempt == 3) {
          return counted.map(
              stored -> report(tool, member.endpoint.toString(), prefix, stored, metrics, status));
        }
      }
    } finally {
      members.forEach(each -> each.source.close());
    }
  }

  private static StoredReport report(
      Tool tool,
      String endpoint,
      String prefix,
      StoredData stored,
      @Nullable MetricsReading metrics,
      @Nullable StatusReading status) {
    DatabaseSpace space = metrics == null ? null : DatabaseSpace.of(metrics);
    if (space == null && status != null) {
      space = DatabaseSpace.of(status);
    }
    boolean alarm =
        status != null && status.errors().stream().anyMatch(error -> error.contains(Alarm.NOSPACE));
    SpaceAdvice advice = new SpaceAdvice(space, alarm, false, null);
    return new StoredReport(
        tool,
        Instant.now(),
        endpoint,
        prefix,
        space != null && prefix.isEmpty() && stored.grouped() ? space.with(stored) : space,
        stored,
        prefix.isEmpty() && advice.needed() ? advice.steps(stored) : List.of());
  }

  /**
   * Returns the member whose keys are read. Prefers a follower, because the leader is busier. If no
   * follower responds, uses any voting member that responds. If no voting member responds, uses the
   * first one.
   */
  private Member preferredMember() {
    Member answering = null;
    for (Member member : members) {
      StatusReading status = member.source.status().answer();
      if (status != null && !status.learner()) {
        if (!status.leaderId().equals(status.memberId())) {
          return member;
        }
        answering = answering == null ? member : answering;
      }
    }
    return answering == null ? members.getFirst() : answering;
  }

  /** Polls one member's metrics on a dedicated thread. */
  private final class Member {

    private final URI endpoint;
    private final MemberSource source;
    private final List<DatabaseSize> sizes = new ArrayList<>();
    private @Nullable MetricsReading last;
    private @Nullable MetricsReading first;
    private long firstNanos;
    private @Nullable RaftTraffic raft;
    private @Nullable ClientLoad load;
    private @Nullable Thread thread;

    Member(URI endpoint, MemberSource source) {
      this.endpoint = endpoint;
      this.source = source;
    }

    void start() {
      thread = Thread.ofVirtual().name(endpoint.getAuthority() + " metrics").start(this::run);
    }

    private void run() {
      try {
        boolean ends;
        do {
          ends = stopped.getCount() == 0;
          ReadResult<MetricsReading> reading = source.metrics();
          DatabaseSize size = DatabaseSize.of(reading);
          if (size != null) {
            sizes.add(size);
            last = reading.answer();
          }
          measureRates(reading);
        } while (!ends
            && (stopped.await(READ_EVERY_NANOS, TimeUnit.NANOSECONDS) || stopped.getCount() > 0));
      } catch (InterruptedException ended) {
        // Interrupted. Keep the metrics that were read so far.
      }
    }

    private void measureRates(ReadResult<MetricsReading> reading) {
      MetricsReading metrics = reading.answer();
      if (metrics == null) {
        return;
      }
      if (first == null) {
        first = metrics;
        firstNanos = reading.endNanos();
      } else {
        raft = RaftTraffic.between(first, metrics, reading.endNanos() - firstNanos);
        load = ClientLoad.between(first, metrics, reading.endNanos() - firstNanos);
      }
    }

    /**
     * Waits until polling has finished and returns the database growth, or null if the database
     * size was read fewer than two times.
     */
    @Nullable DatabaseGrowth end() throws InterruptedException {
      if (thread != null) {
        thread.join();
      }
      return last == null || sizes.size() < 2
          ? null
          : DatabaseGrowth.of(endpoint.toString(), last, sizes);
    }
  }
}
