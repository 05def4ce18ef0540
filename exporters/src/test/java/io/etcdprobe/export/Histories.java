package io.etcdprobe.export;

import io.etcdprobe.core.member.ReadError;
import io.etcdprobe.core.watch.history.ClusterHistory;
import io.etcdprobe.core.watch.judge.Samples;

/** Provides test histories of a cluster with three members, m1 to m3. */
public final class Histories {

  private Histories() {}

  /** Returns a history of a healthy cluster. */
  public static ClusterHistory healthy(int seconds) {
    return of(
        Samples.leader().healthy(seconds),
        Samples.follower("m2").healthy(seconds),
        Samples.follower("m3").healthy(seconds));
  }

  /** Returns a 100s history in which m2's disk stalls twice and m3 goes down. */
  public static ClusterHistory troubled() {
    return of(
        Samples.leader().healthy(100),
        Samples.follower("m2").healthy(58).fsync(1.48).healthy(38).fsync(1.02).healthy(4),
        Samples.follower("m3").healthy(70).silent(ReadError.Kind.REFUSED, 30));
  }

  private static ClusterHistory of(Samples... members) {
    ClusterHistory history = new ClusterHistory();
    history.add(Samples.cluster(members));
    return history;
  }
}
