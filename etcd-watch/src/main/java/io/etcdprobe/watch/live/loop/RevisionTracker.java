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
 * Detects a drop in the cluster's revision, and remembers it for longer than the members' histories
 * are kept. This class is not thread-safe.
 *
 * <p>A linearizable read never returns a lower revision than a read that finished before it
 * started, even on a member that lags or has just joined. If only one member does, its data has
 * diverged, which is a different problem. So only the revision of a quorum counts.
 */
final class RevisionTracker {

  /**
   * The highest revision that a quorum has returned, and the time at which the last of those reads
   * finished.
   */
  private long revision;

  private long confirmedNanos;

  /** The API servers' keys at the time of the last confirmed revision. */
  private Map<String, Long> keys = Map.of();

  private @Nullable RevisionDrop drop;

  /**
   * Processes the latest readings and returns the latest revision drop, or null if there has been
   * none.
   *
   * @param alarm whether an alarm blocks writes, in which case even running API servers have no key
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
    // Also require a majority of the reads, because the member list briefly has only one entry if a
    // member was set up on its own.
    int quorum = Math.max(Math.min(membership.quorum(), voters.size()), reads.size() / 2 + 1);
    ReadResult<ApiServerKeys> latest = kubernetes == null ? null : kubernetes.latest();
    List<ApiServerKeys.Key> current = kubernetes == null ? List.of() : kubernetes.keys();
    if (reads.size() >= quorum) {
      List<ReadResult<Long>> highest = reads.subList(0, quorum);
      long reached = revision(highest.getLast());
      if (reached >= revision) {
        confirm(reached, highest, now);
        // Use only keys that were read before one of these reads started, because later ones may be
        // from after a restore.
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

  /**
   * Returns the highest revision before any drop. After a second restore, clients may still hold a
   * revision from before the first.
   */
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

  /**
   * Returns the create revision of each key that was modified after the given revision, by API
   * server address.
   */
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
