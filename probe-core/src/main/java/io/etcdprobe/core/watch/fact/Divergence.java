package io.etcdprobe.core.watch.fact;

import io.etcdprobe.core.canstop.EtcdVersion;
import io.etcdprobe.core.watch.Thresholds;
import io.etcdprobe.core.watch.member.DataHash;
import io.etcdprobe.core.watch.member.ReadResult;
import io.etcdprobe.core.watch.window.ClusterWindow;
import io.etcdprobe.core.watch.window.MemberWindow;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Finds members that hold different data, for example after a restore from different backups. Raft
 * does not notice that, and etcd's own check is off by default.
 */
public final class Divergence {

  private Divergence() {}

  /** Returns the other members whose revision proves that their data differs from this one's. */
  public static List<MemberWindow> byRevision(MemberWindow member, ClusterWindow cluster) {
    return cluster.members().stream()
        .filter(other -> !other.is(member))
        .filter(other -> behind(member, other, cluster) || behind(other, member, cluster))
        .toList();
  }

  /**
   * A linearizable read returns at least the revision of every read that ended before it began. So
   * a member is proven to be behind if it returned less between two reads of the other member. The
   * second of these rules out that the whole cluster was restored meanwhile.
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
   * Returns the other members whose hash of the same revisions differs. Members of different minor
   * versions are not compared, because compaction may keep different revisions.
   */
  public static List<MemberWindow> byHash(
      MemberWindow member, ClusterWindow cluster, Map<String, DataHash> hashes) {
    DataHash own = hashes.get(member.id());
    String series = EtcdVersion.seriesOf(member.version());
    return cluster.members().stream()
        .filter(other -> EtcdVersion.seriesOf(other.version()).equals(series))
        .filter(other -> own != null && differ(own, hashes.get(other.id())))
        .toList();
  }

  private static boolean differ(DataHash one, @Nullable DataHash other) {
    return other != null
        && one.revision() == other.revision()
        && one.compactRevision() == other.compactRevision()
        && one.hash() != other.hash();
  }
}
