package io.etcdprobe.watch.live.load;

import io.etcdprobe.core.attribution.keys.KeyScan;
import io.etcdprobe.core.attribution.keys.KeyWrites;
import io.etcdprobe.core.attribution.keys.MemberLoad;
import io.etcdprobe.core.attribution.keys.TopReport;
import io.etcdprobe.core.common.json.Tool;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.member.Alarm;
import io.etcdprobe.core.member.ClientLoad;
import io.etcdprobe.core.member.MetricsReading;
import io.etcdprobe.core.member.ReadResult;
import io.etcdprobe.core.member.StatusReading;
import io.etcdprobe.core.watch.space.DatabaseSpace;
import io.etcdprobe.core.watch.space.SpaceAdvice;
import io.etcdprobe.core.watch.space.StoredData;
import io.etcdprobe.fsync.ProbeException;
import io.etcdprobe.watch.client.grpc.StoredKeys;
import io.etcdprobe.watch.live.loop.MemberSource;
import io.etcdprobe.watch.live.loop.MemberSources;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads the report of {@code top} from one member, and the load from all given members. */
public final class TopReader implements AutoCloseable {

  /** How long writes and requests are counted. The reader sends nothing in that time. */
  private static final Duration PERIOD = Duration.ofSeconds(3);

  private static final int ATTEMPTS = 3;

  private final MemberSources sources;
  private final Map<URI, MemberSource> members = new LinkedHashMap<>();
  private final CountDownLatch stop;

  /**
   * Creates a reader for the given members.
   *
   * @param endpoints the client URLs, at least one
   * @param stop ends the reading early, with what has been counted so far
   * @throws IllegalArgumentException if an endpoint is not a client URL. The message is meant for
   *     the user.
   */
  public TopReader(MemberSources sources, List<URI> endpoints, CountDownLatch stop) {
    this.sources = sources;
    this.stop = stop;
    endpoints.forEach(endpoint -> members.computeIfAbsent(endpoint, sources::source));
  }

  /**
   * Returns the report. The times are those of {@link StoredKeys#count}, and the search for written
   * keys takes the usual time again. A compaction starts the reading again, at most twice.
   *
   * @throws ProbeException with one line for the user if the keys cannot be read
   */
  public TopReport read(Tool tool, String prefix, Duration usual, Duration longest)
      throws ProbeException, InterruptedException {
    URI endpoint = preferredMember();
    MemberSource member = Objects.requireNonNull(members.get(endpoint));
    BooleanSupplier stopped = () -> stop.getCount() == 0;
    try (StoredKeys keys = sources.storedKeys(endpoint)) {
      for (int attempt = 1; ; attempt++) {
        Map<URI, ReadResult<MetricsReading>> before = metrics();
        ReadResult<Long> first = keys.revision(prefix);
        long from = require(first);
        boolean _ = stop.await(PERIOD.toNanos(), TimeUnit.NANOSECONDS);
        ReadResult<Long> last = keys.revision(prefix);
        Map<URI, ReadResult<MetricsReading>> after = metrics();
        StatusReading status = member.status().answer();
        KeyScan scan = keys.scan(prefix);
        ReadResult<StoredData> counted = keys.count(scan, prefix, usual, longest, stopped);
        if (StoredKeys.compacted(counted) && attempt < ATTEMPTS) {
          continue;
        }
        StoredData stored = require(counted);
        ReadResult<KeyWrites> writes =
            keys.writes(
                scan, from, require(last), last.endNanos() - first.endNanos(), usual, stopped);
        if (StoredKeys.compacted(writes) && attempt < ATTEMPTS) {
          continue;
        }
        DatabaseSpace space = space(Objects.requireNonNull(after.get(endpoint)).answer(), status);
        boolean alarm =
            status != null
                && status.errors().stream().anyMatch(error -> error.contains(Alarm.NOSPACE));
        SpaceAdvice advice =
            new SpaceAdvice(
                withSmallestQuota(space, after),
                alarm,
                false,
                largestQuota(after),
                Finding.CLUSTER);
        return new TopReport(
            tool,
            Instant.now(),
            endpoint.toString(),
            prefix,
            space != null && prefix.isEmpty() && stored.grouped() ? space.with(stored) : space,
            stored,
            require(writes),
            loads(before, after),
            prefix.isEmpty() && advice.needed() ? advice.steps(stored) : List.of());
      }
    }
  }

  /**
   * Returns the sizes of the member that fills first. With equal quotas, they are the given ones.
   */
  private static @Nullable DatabaseSpace withSmallestQuota(
      @Nullable DatabaseSpace read, Map<URI, ReadResult<MetricsReading>> pages) {
    return Stream.concat(
            Stream.ofNullable(read),
            pages.values().stream().flatMap(page -> Stream.ofNullable(space(page.answer(), null))))
        .min(
            Comparator.comparing(
                DatabaseSpace::quotaBytes, Comparator.nullsLast(Comparator.naturalOrder())))
        .orElse(null);
  }

  private static long largestQuota(Map<URI, ReadResult<MetricsReading>> pages) {
    return (long)
        pages.values().stream()
            .flatMap(page -> Stream.ofNullable(page.answer()))
            .mapToDouble(MetricsReading::quotaBytes)
            .filter(Double::isFinite)
            .max()
            .orElse(0);
  }

  private static <T> T require(ReadResult<T> result) throws ProbeException {
    T answer = result.answer();
    if (answer == null) {
      throw new ProbeException(Objects.requireNonNull(result.error()).text());
    }
    return answer;
  }

  private static @Nullable DatabaseSpace space(
      @Nullable MetricsReading metrics, @Nullable StatusReading status) {
    DatabaseSpace space = metrics == null ? null : DatabaseSpace.of(metrics);
    return space == null && status != null ? DatabaseSpace.of(status) : space;
  }

  private Map<URI, ReadResult<MetricsReading>> metrics() throws InterruptedException {
    Map<URI, ReadResult<MetricsReading>> pages = new LinkedHashMap<>();
    for (Map.Entry<URI, MemberSource> member : members.entrySet()) {
      pages.put(member.getKey(), member.getValue().metrics());
    }
    return pages;
  }

  private static List<MemberLoad> loads(
      Map<URI, ReadResult<MetricsReading>> before, Map<URI, ReadResult<MetricsReading>> after) {
    List<MemberLoad> loads = new ArrayList<>();
    before.forEach((endpoint, first) -> {
      ReadResult<MetricsReading> last = Objects.requireNonNull(after.get(endpoint));
      MetricsReading then = first.answer();
      MetricsReading now = last.answer();
      ClientLoad load =
          then == null || now == null
              ? null
              : ClientLoad.between(then, now, last.endNanos() - first.endNanos());
      if (load != null) {
        loads.add(new MemberLoad(endpoint.toString(), load));
      }
    });
    return loads;
  }

  /**
   * Returns the member whose keys are read. Prefers a follower, because the leader is busier. If no
   * follower responds, uses any voting member that responds. If no voting member responds, uses the
   * first one.
   */
  private URI preferredMember() {
    URI answering = null;
    for (Map.Entry<URI, MemberSource> member : members.entrySet()) {
      StatusReading status = member.getValue().status().answer();
      if (status != null && !status.learner()) {
        if (!status.leaderId().equals(status.memberId())) {
          return member.getKey();
        }
        answering = answering == null ? member.getKey() : answering;
      }
    }
    return answering == null ? members.keySet().iterator().next() : answering;
  }

  @Override
  public void close() {
    members.values().forEach(MemberSource::close);
  }
}
