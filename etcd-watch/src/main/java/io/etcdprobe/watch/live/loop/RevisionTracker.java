package io.etcdprobe.watch.live.loop;

import io.etcdprobe.core.watch.member.ApiServerKeys;
import io.etcdprobe.core.watch.member.ReadResult;
import io.etcdprobe.core.watch.window.KubernetesReadings;
import io.etcdprobe.core.watch.window.MemberWindow;
import io.etcdprobe.core.watch.window.Membership;
import io.etcdprobe.core.watch.window.RevisionDrop;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Notices when the cluster's revision goes back, and remembers that for longer than the members'
 * histories last. Not thread-safe.
 *
 * <p>A linearizable read never returns less than one that ended before it began, even through a
 * member that lags or has just joined. A single member that does has different data, which is
 * another problem, so only the revision of a quorum counts.
 */
final class RevisionTracker {

  /** The highest revision that a quorum has returned, and when the last of those reads ended. */
  private long revision;

  private long confirmedNanos;

  /** The API servers' keys at that time. */
  private Map<String, Long> keys = Map.of();

  private @Nullable RevisionDrop drop;

  /**
   * Takes the latest readings, and returns the latest drop; null if there was none.
   *
   * @param alarm whether an alarm blocks writes, so that running API servers have no key
   */
  @Nullable RevisionDrop update(
      List<MemberWindow> members,
      Membership membership,
      @Nullable KubernetesReadings kubernetes,
      boolean alarm,
      long now) {
    List<MemberWindow> voters = members.stream().filter(member -> !member.learner()).toList();
    List<ReadResult<Long>> reads =
        voters.stream()
            .map(member -> member.canary().linearizable())
            .filter(history -> !history.isEmpty() && history.getLast().ok())
            .map(List::getLast)
            .sorted(Comparator.comparingLong(RevisionTracker::revision).reversed())
            .toList();
    // The member list is that of a single member for a moment if that one was set up on its own.
    int quorum = Math.max(Math.min(membership.quorum(), voters.size()), reads.size() / 2 + 1);
    ReadResult<ApiServerKeys> latest = kubernetes == null ? null : kubernetes.latest();
    List<ApiServerKeys.Key> current = kubernetes == null ? List.of() : kubernetes.keys();
    if (reads.size() >= quorum) {
      List<ReadResult<Long>> highest = reads.subList(0, quorum);
      long reached = revision(highest.getLast());
      if (reached >= revision) {
        confirm(reached, highest, now);
        // Keys that were read after one of these reads began may be from after a restore.
        if (!alarm
            && latest != null
            && highest.stream().anyMatch(read -> read.startNanos() - latest.endNanos() >= 0)) {
          keys = created(current, 0);
        }
      } else if (reads.stream().filter(this::wentBack).count() >= quorum) {
        drop = new RevisionDrop(now, before(), reached, keys, Map.of());
        confirm(reached, highest, now);
      }
    }
    RevisionDrop known = drop;
    if (known != null && latest != null && latest.startNanos() - known.atNanos() >= 0) {
      Map<String, Long> after = created(current, known.to());
      after.putAll(known.keysAfter());
      drop = new RevisionDrop(known.atNanos(), known.from(), known.to(), known.keysBefore(), after);
    }
    return drop;
  }

  /** After a second restore, clients may still hold a revision from before the first. */
  private long before() {
    return drop == null ? revision : Math.max(revision, drop.from());
  }

  private void confirm(long reached, List<ReadResult<Long>> reads, long now) {
    revision = reached;
    confirmedNanos =
        now - reads.stream().mapToLong(read -> now - read.endNanos()).min().orElseThrow();
  }

  private boolean wentBack(ReadResult<Long> read) {
    return revision(read) < revision && read.startNanos() - confirmedNanos >= 0;
  }

  private static long revision(ReadResult<Long> read) {
    return Objects.requireNonNull(read.answer());
  }

  /** Returns the creating revision of each key that was written after a revision, by address. */
  private static Map<String, Long> created(List<ApiServerKeys.Key> keys, long after) {
    Map<String, Long> created = new HashMap<>();
    for (ApiServerKeys.Key key : keys) {
      if (key.modRevision() > after) {
        created.put(key.address(), key.createRevision());
      }
    }
    return created;
  }
}
