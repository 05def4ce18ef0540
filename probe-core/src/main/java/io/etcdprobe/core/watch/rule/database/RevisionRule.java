package io.etcdprobe.core.watch.rule.database;

import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.member.ApiServer;
import io.etcdprobe.core.member.ApiServerKeys;
import io.etcdprobe.core.member.RaftReading;
import io.etcdprobe.core.member.ReadResult;
import io.etcdprobe.core.watch.fact.Facts;
import io.etcdprobe.core.watch.rule.Rule;
import io.etcdprobe.core.watch.rule.Suspicion;
import io.etcdprobe.core.watch.window.ClusterWindow;
import io.etcdprobe.core.watch.window.KubernetesReadings;
import io.etcdprobe.core.watch.window.MemberWindow;
import io.etcdprobe.core.watch.window.RevisionDrop;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reports a cluster whose revision has decreased. This happens after a restore without {@code
 * --bump-revision}.
 *
 * <p>A client resumes its watch after the last revision that it saw. So it misses every change
 * until the cluster passes that revision. Even then, an API server keeps the old objects in its
 * watch cache, so it must be restarted.
 *
 * <p>Each API server keeps a key in etcd ({@link ApiServerKeys}). A new key is the only sign that
 * the API server has restarted. But an API server also creates a new key if the old key expired
 * during the restore. So if an API server had a key before the decrease, this rule ignores its
 * first new key. Only its second new key counts as a restart.
 */
public final class RevisionRule implements Rule {

  private static final String BUMP =
      " Or restore the snapshot again with --bump-revision 1000000000 --mark-compacted, which"
          + " discards later writes.";

  @Override
  public List<Suspicion> suspect(Facts facts) {
    ClusterWindow cluster = facts.window();
    RevisionDrop drop = cluster.revisionDrop();
    if (drop == null) {
      return List.of();
    }
    long revision = revision(cluster, drop);
    boolean behind = revision < drop.from();
    if (!facts.servesKubernetes()) {
      return behind
          ? List.of(
              suspicion(
                  drop,
                  revision,
                  Severity.WARNING,
                  "",
                  "Restart the clients that watch keys." + BUMP))
          : List.of();
    }
    List<ApiServerKeys.Key> keys = renewedKeys(cluster, drop);
    List<ApiServerKeys.Key> running =
        keys.stream().filter(key -> same(drop.keysBefore(), key)).toList();
    List<ApiServerKeys.Key> unproven = keys.stream().filter(key -> !restarted(key, drop)).toList();
    String effect;
    if (!running.isEmpty() && (behind || !bumped(cluster, drop))) {
      effect = "API servers that kept running (%s) serve".formatted(names(running, facts));
    } else if (behind && keys.isEmpty()) {
      effect = "API servers that were not restarted serve";
    } else if (behind && !unproven.isEmpty()) {
      effect = "API servers (%s) may still serve".formatted(names(unproven, facts));
    } else {
      return List.of();
    }
    return List.of(
        suspicion(
            drop,
            revision,
            Severity.CRITICAL,
            ", and " + effect + " stale objects",
            "Restart every kube-apiserver, then kube-controller-manager, kube-scheduler and the"
                + " kubelets."
                + BUMP));
  }

  private static Suspicion suspicion(
      RevisionDrop drop, long revision, Severity severity, String effect, String advice) {
    return Suspicion.of(Finding.CLUSTER, Cause.REVISION_WENT_BACK, severity)
        .text(
            "the revision fell from %d to %d, as after a restore%s"
                .formatted(drop.from(), drop.to(), effect))
        .evidence("revision_before", drop.from(), "KV.Range")
        .evidence("revision", revision, "KV.Range")
        .advice(Step.of(advice))
        .asMeasured();
  }

  /**
   * Returns the current revision, as seen by the latest linearizable read. Only reads after the
   * revision drop count.
   */
  private static long revision(ClusterWindow cluster, RevisionDrop drop) {
    return cluster.members().stream()
        .flatMap(member -> reads(member, drop, cluster.nowNanos()).limit(1))
        .min(Comparator.comparingLong(read -> cluster.nowNanos() - read.endNanos()))
        .map(ReadResult::answer)
        .orElse(drop.to());
  }

  /**
   * Returns the successful linearizable reads between the revision drop and {@code untilNanos},
   * newest first.
   */
  private static Stream<ReadResult<Long>> reads(
      MemberWindow member, RevisionDrop drop, long untilNanos) {
    return member.canary().linearizable().reversed().stream()
        .filter(read -> read.ok() && read.startNanos() - drop.atNanos() >= 0)
        .filter(read -> untilNanos - read.endNanos() >= 0);
  }

  /**
   * Returns whether the cluster was restored a second time, with {@code --bump-revision}. A restore
   * starts a new Raft log, and each entry increases the revision by at most one. So if the revision
   * grew by more than the number of committed entries, it must have been bumped.
   */
  private static boolean bumped(ClusterWindow cluster, RevisionDrop drop) {
    for (MemberWindow member : cluster.members()) {
      ReadResult<RaftReading> latest = member.raft().isEmpty() ? null : member.raft().getLast();
      RaftReading raft = latest == null ? null : latest.answer();
      if (latest != null
          && raft != null
          && raft.hasLeader()
          && reads(member, drop, latest.startNanos())
              .limit(1)
              .anyMatch(
                  read -> Objects.requireNonNull(read.answer()) - drop.to() > raft.commit())) {
        return true;
      }
    }
    return false;
  }

  /**
   * Returns the keys that API servers have written since the revision decreased. Old keys that came
   * back with the snapshot are excluded.
   */
  private static List<ApiServerKeys.Key> renewedKeys(ClusterWindow cluster, RevisionDrop drop) {
    KubernetesReadings readings = Objects.requireNonNull(cluster.kubernetes());
    return readings.keys().stream()
        .filter(key -> drop.keysAfter().containsKey(key.address()) && key.modRevision() > drop.to())
        .toList();
  }

  /**
   * Returns whether an API server has restarted since the revision decreased. If no API server had
   * a key in etcd before the decrease, they must all have been stopped for the restore. They then
   * all count as restarted.
   */
  private static boolean restarted(ApiServerKeys.Key key, RevisionDrop drop) {
    return drop.keysBefore().isEmpty() || !same(drop.keysAfter(), key);
  }

  private static boolean same(Map<String, Long> created, ApiServerKeys.Key key) {
    return Objects.equals(created.get(key.address()), key.createRevision());
  }

  private static String names(List<ApiServerKeys.Key> keys, Facts facts) {
    return facts.apiServers().all().stream()
        .filter(server -> keys.stream().anyMatch(key -> key.address().equals(server.address())))
        .map(ApiServer::displayName)
        .collect(Collectors.joining(", "));
  }
}
