package io.etcdprobe.core.watch.fact;

import io.etcdprobe.core.member.EtcdVersion;
import io.etcdprobe.core.member.MetricsReading;
import io.etcdprobe.core.member.StatusReading;
import io.etcdprobe.core.watch.window.Lookback;
import io.etcdprobe.core.watch.window.MemberWindow;

/**
 * How a member counts the bytes written to its WAL. etcd 3.4 and 3.5 count each byte twice, while
 * 3.6 and later count it once (etcd pull request 14506).
 *
 * <p>The byte count is used to estimate how long a healthy disk needs for the writes. An unknown
 * version is assumed to count twice. If the assumption is wrong, the estimated time is too short
 * rather than too long.
 */
public enum WalByteCounting {
  ONCE,
  TWICE,
  UNKNOWN;

  private static final EtcdVersion COUNTS_ONCE = new EtcdVersion(3, 6, 0);

  /**
   * Returns whether the member counts each WAL byte once or twice. Uses the etcd version from the
   * member's status, or else from its metrics.
   */
  public static WalByteCounting of(MemberWindow member) {
    StatusReading status = Lookback.last(member.status());
    if (status != null) {
      return of(status.version());
    }
    MetricsReading metrics = Lookback.last(member.metrics());
    return metrics == null ? UNKNOWN : of(metrics.serverVersion());
  }

  /** Returns whether an etcd version counts each WAL byte once or twice. */
  public static WalByteCounting of(String version) {
    return EtcdVersion.parse(version)
        .map(it -> it.compareTo(COUNTS_ONCE) >= 0 ? ONCE : TWICE)
        .orElse(UNKNOWN);
  }

  /**
   * Returns how many seconds a healthy disk may need to write some WAL data. {@code grown} is the
   * increase of the WAL byte counter. The disk is assumed to write 10 MB/s, as etcd's hardware
   * guide recommends.
   */
  public double transferSeconds(double grown) {
    return written(grown) / 10e6;
  }

  /** Converts an increase of the counter to the number of bytes actually written. */
  public double written(double grown) {
    return switch (this) {
      case ONCE -> grown;
      case TWICE, UNKNOWN -> grown / 2;
    };
  }
}
