package io.etcdprobe.core.watch.window;

import io.etcdprobe.core.member.EtcdMetric;
import io.etcdprobe.core.member.MetricsReading;
import io.etcdprobe.core.member.StatusReading;
import java.util.List;
import java.util.stream.DoubleStream;

/**
 * Decides whether a range of unknown size may be read although the user did not ask for it. To
 * count the keys in a range, etcd walks all of them in its index, whatever the request's limit. It
 * applies no write meanwhile (mvcc/index.go).
 */
public final class IndexWalk {

  /** A walk takes up to 1µs per key, so this many take no longer than a healthy fsync may. */
  private static final int FEW_KEYS = 10_000;

  /** The least that a key takes in the database, to estimate their number without metrics. */
  private static final double KEY_BYTES = 60;

  private IndexWalk() {}

  /** Returns whether the members are known to have so few keys that no client notices a walk. */
  public static boolean isShort(List<MemberWindow> members) {
    return members.stream().flatMapToDouble(IndexWalk::keys).max().orElse(Double.NaN) <= FEW_KEYS;
  }

  private static DoubleStream keys(MemberWindow member) {
    MetricsReading page = Lookback.last(member.metrics());
    if (page != null && Double.isFinite(page.value(EtcdMetric.KEYS))) {
      return DoubleStream.of(page.value(EtcdMetric.KEYS));
    }
    StatusReading status = Lookback.last(member.status());
    return status == null || member.metrics().isEmpty()
        ? DoubleStream.empty()
        : DoubleStream.of(status.dbInUseBytes() / KEY_BYTES);
  }
}
