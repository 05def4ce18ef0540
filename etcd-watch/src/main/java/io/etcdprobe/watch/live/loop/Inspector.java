package io.etcdprobe.watch.live.loop;

import io.etcdprobe.core.availability.StopHold;
import io.etcdprobe.core.member.MemberInfo;
import io.etcdprobe.core.member.PeerCertificate;
import io.etcdprobe.core.member.ReadResult;
import io.etcdprobe.core.member.V2Store;
import io.etcdprobe.core.member.VersionedOptions;
import io.etcdprobe.core.watch.window.Inspection;
import io.etcdprobe.watch.timer.SleepClock;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Collects the data that only the {@code can-stop} command needs. Each request runs in a background
 * thread. This class is not thread-safe.
 *
 * <p>The v2 store is normally read hourly, and more often during a {@code can-stop} check. During a
 * check, this class also reads the members' options and the key that {@code can-stop --hold} uses
 * as a lock.
 */
final class Inspector implements AutoCloseable {

  private static final long SECOND = 1_000_000_000L;
  private static final long ROUTINE_NANOS = 3600 * SECOND;
  private static final long ON_DEMAND_NANOS = 30 * SECOND;
  private static final long HOLD_NANOS = SECOND;

  private final SleepClock clock;
  private final Map<String, BackgroundRequest<V2Store>> v2Stores = new HashMap<>();
  private final Map<String, BackgroundRequest<VersionedOptions>> options = new HashMap<>();
  private final BackgroundRequest<Optional<StopHold>> hold;

  Inspector(SleepClock clock) {
    this.clock = clock;
    this.hold = new BackgroundRequest<>(clock);
  }

  /**
   * Starts the requests that are due, and returns the latest results.
   *
   * @param sources maps a member ID to the client for that member. A member is included only if it
   *     responded to its latest linearizable read.
   * @param certificates maps a member ID to the latest result of reading its peer certificate
   * @param data the sampler that hashes the members' data
   * @param onDemand whether a {@code can-stop} check is in progress
   */
  Inspection update(
      List<MemberInfo> listed,
      Map<String, MemberSource> sources,
      Map<String, ReadResult<PeerCertificate>> certificates,
      DataSampler data,
      boolean onDemand) {
    v2Stores.keySet().retainAll(listed.stream().map(MemberInfo::id).collect(Collectors.toSet()));
    options.keySet().retainAll(v2Stores.keySet());
    if (!sources.isEmpty() && !listed.isEmpty()) {
      refresh(listed, sources, onDemand);
    }
    return new Inspection(
        certificates,
        latest(v2Stores),
        onDemand ? latest(options) : Map.of(),
        data.hashing(),
        onDemand ? hold.latest() : null);
  }

  private static <T> Map<String, ReadResult<T>> latest(Map<String, BackgroundRequest<T>> requests) {
    Map<String, ReadResult<T>> results = new HashMap<>();
    requests.forEach((id, request) -> {
      ReadResult<T> last = request.latest();
      if (last != null) {
        results.put(id, last);
      }
    });
    return results;
  }

  private void refresh(
      List<MemberInfo> listed, Map<String, MemberSource> sources, boolean onDemand) {
    long every = onDemand ? ON_DEMAND_NANOS : ROUTINE_NANOS;
    for (MemberInfo member : listed) {
      MemberSource own = sources.get(member.id());
      if (own != null) {
        v2Stores
            .computeIfAbsent(member.id(), absent -> new BackgroundRequest<>(clock))
            .refresh(every, every, own::v2Store);
        if (onDemand) {
          options
              .computeIfAbsent(member.id(), absent -> new BackgroundRequest<>(clock))
              .refresh(SECOND, SECOND, own::versionedOptions);
        }
      }
    }
    if (onDemand) {
      readHold(sources, HOLD_NANOS);
    }
  }

  /** Starts to read the hold through any member, unless the last read is younger than this. */
  void readHold(Map<String, MemberSource> sources, long nanos) {
    sources.values().stream().findFirst().ifPresent(any -> hold.refresh(nanos, nanos, any::hold));
  }

  @Override
  public void close() {
    v2Stores.values().forEach(BackgroundRequest::cancel);
    options.values().forEach(BackgroundRequest::cancel);
    hold.cancel();
  }
}
