package io.etcdprobe.watch.live.loop;

import io.etcdprobe.core.common.quorum.Majority;
import io.etcdprobe.core.member.ApiServerKeys;
import io.etcdprobe.core.member.ReadResult;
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
 * Detects a drop in the cluster's revision, as after a restore from a snapshot. The drop is
 * remembered even after the responses that showed it are discarded. This class is not thread-safe.
 *
 * <p>If one linearizable read starts after another has finished, the second read must return the
 * same or a higher revision. This holds even on a member that lags or has just joined. If only one
 * member returns a lower revision, its data has diverged, which is a different problem. So a drop
 * counts only if a quorum of members shows it.
 */
final class RevisionTracker {

  /**
   * The highest revision that a quorum of members has returned. The next field is the time at which
   * the last of those reads finished.
   */
  private long revision;

  private long confirmedNanos;

  /**
   * Maps the address of a Kubernetes API server to the create revision of its {@code masterleases}
   * key. The map was saved when a quorum last confirmed the cluster's revision.
   */
  private Map<String, Long> keys = Map.of();

  private @Nullable RevisionDrop drop;

  /**
   * Processes the members' latest responses. Returns the latest drop in the cluster's revision, or
   * null if there has been none.
   *
   * @param alarm whether an alarm blocks writes. In that case, even running Kubernetes API servers
   *     have no {@code masterleases} key, because they cannot renew it.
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
    // Also require a majority of the members that responded. The quorum from the member list is not
    // reliable alone. If a member was set up on its own, the list briefly has only one entry.
    int quorum = Math.max(Math.min(membership.quorum(), voters.size()), Majority.of(reads.size()));
    ReadResult<ApiServerKeys> latest = kubernetes == null ? null : kubernetes.latest();
    List<ApiServerKeys.Key> current = kubernetes == null ? List.of() : kubernetes.keys();
    if (reads.size() >= quorum) {
      List<ReadResult<Long>> highest = reads.subList(0, quorum);
      long reached = revision(highest.getLast());
      if (reached >= revision) {
        confirm(reached, highest, now);
        // Save the API servers' keys only if they are known to be from before a possible restore.
        // This is the case if a linearizable read started after the keys were read, and still saw
        // no drop in the revision.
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
   * Returns the highest revision that the cluster ever had, including the time before an earlier
   * restore from a snapshot. This matters after a second restore, because clients may still hold a
   * revision from before the first restore.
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
   * Returns a map from the address of a Kubernetes API server to the create revision of its key. A
   * key is included only if it was modified after the given revision.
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
