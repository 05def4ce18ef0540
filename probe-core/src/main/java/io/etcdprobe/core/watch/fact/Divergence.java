package io.etcdprobe.core.watch.fact;

import io.etcdprobe.core.member.DataHash;
import io.etcdprobe.core.member.EtcdVersion;
import io.etcdprobe.core.member.ReadResult;
import io.etcdprobe.core.member.RevisionRead;
import io.etcdprobe.core.watch.Thresholds;
import io.etcdprobe.core.watch.window.ClusterWindow;
import io.etcdprobe.core.watch.window.MemberWindow;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Finds members that hold different data, for example after a restore from different backups. Raft
 * does not detect this, and etcd's own check is off by default.
 */
public final class Divergence {

  private Divergence() {}

  /** Returns the other members that are proven to hold different data than this member. */
  public static List<MemberWindow> of(MemberWindow member, ClusterWindow cluster) {
    return cluster.members().stream()
        .filter(other -> !other.is(member))
        .filter(other -> byRevision(member, other, cluster) || byHash(member, other, cluster))
        .toList();
  }

  /** Returns whether the revisions of two members prove that their data differs. */
  public static boolean byRevision(MemberWindow one, MemberWindow other, ClusterWindow cluster) {
    List<RevisionRead> series = cluster.comparison().revisions();
    return behind(one, other, cluster)
        || behind(other, one, cluster)
        || behind(one.id(), other.id(), series)
        || behind(other.id(), one.id(), series);
  }

  /**
   * Returns whether linearizable reads prove that {@code member} is behind {@code other}. In a
   * healthy cluster, a later linearizable read never returns a lower revision than an earlier read.
   *
   * <p>The proof uses three reads in a row: from {@code other}, from {@code member}, and from
   * {@code other} again. The member is behind if the second revision is lower than the first. The
   * third read rules out that the whole cluster was restored from a backup in the meantime.
   */
  private static boolean behind(MemberWindow member, MemberWindow other, ClusterWindow cluster) {
    List<ReadResult<Long>> others = other.canary().linearizable();
    ReadResult<Long> after = latestBefore(others, cluster.nowNanos(), cluster);
    ReadResult<Long> own =
        after == null
            ? null
            : latestBefore(member.canary().linearizable(), after.startNanos(), cluster);
    ReadResult<Long> before = own == null ? null : latestBefore(others, own.startNanos(), cluster);
    return after != null
        && own != null
        && before != null
        && revision(own) < revision(before)
        && revision(before) <= revision(after);
  }

  /**
   * Returns whether a series of back-to-back reads proves that the member is behind the other
   * member.
   */
  private static boolean behind(String member, String other, List<RevisionRead> series) {
    long before = 0;
    boolean less = false;
    for (RevisionRead read : series) {
      if (read.memberId().equals(member)) {
        less = read.revision() < before;
      } else if (read.memberId().equals(other)) {
        if (less) {
          return before <= read.revision();
        }
        before = read.revision();
      }
    }
    return false;
  }

  private static @Nullable ReadResult<Long> latestBefore(
      List<ReadResult<Long>> reads, long nanos, ClusterWindow cluster) {
    for (ReadResult<Long> read : reads.reversed()) {
      if (read.ok() && nanos - read.endNanos() >= 0) {
        return cluster.nowNanos() - read.endNanos() <= Thresholds.LONG_WINDOW_NANOS ? read : null;
      }
    }
    return null;
  }

  private static long revision(ReadResult<Long> read) {
    return Objects.requireNonNull(read.answer());
  }

  /**
   * Returns whether two members have different hashes for the same revisions. Different minor
   * versions may keep different revisions during compaction, so their hashes prove nothing.
   */
  private static boolean byHash(MemberWindow member, MemberWindow other, ClusterWindow cluster) {
    DataHash own = cluster.comparison().hashes().get(member.id());
    DataHash theirs = cluster.comparison().hashes().get(other.id());
    return own != null
        && theirs != null
        && own.revision() == theirs.revision()
        && own.compactRevision() == theirs.compactRevision()
        && own.hash() != theirs.hash()
        && EtcdVersion.seriesOf(member.version()).equals(EtcdVersion.seriesOf(other.version()));
  }
}
