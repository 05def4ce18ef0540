package io.etcdprobe.core.watch.rule.database;

import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.member.DataHash;
import io.etcdprobe.core.member.RevisionRead;
import io.etcdprobe.core.watch.Thresholds;
import io.etcdprobe.core.watch.fact.Divergence;
import io.etcdprobe.core.watch.fact.Facts;
import io.etcdprobe.core.watch.rule.ClusterSteps;
import io.etcdprobe.core.watch.rule.Rule;
import io.etcdprobe.core.watch.rule.Suspicion;
import io.etcdprobe.core.watch.window.ClusterWindow;
import io.etcdprobe.core.watch.window.Lookback;
import io.etcdprobe.core.watch.window.MemberWindow;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Reports members that hold different data ({@link Divergence}). A single member is blamed only if
 * a quorum of voters hold the same data and this member's data is different.
 */
public final class DivergenceRule implements Rule {

  @Override
  public List<Suspicion> suspect(Facts facts) {
    ClusterWindow cluster = facts.window();
    List<Suspicion> outliers = new ArrayList<>();
    List<MemberWindow> involved = new ArrayList<>();
    for (MemberWindow member : cluster.members()) {
      List<MemberWindow> others = Divergence.of(member, cluster);
      if (holdMajority(others, cluster)) {
        outliers.add(outlier(member, others, cluster));
      } else if (!others.isEmpty()) {
        involved.add(member);
      }
    }
    return outliers.isEmpty() && !involved.isEmpty()
        ? List.of(withoutMajority(involved, cluster))
        : outliers;
  }

  private static boolean holdMajority(List<MemberWindow> members, ClusterWindow cluster) {
    List<MemberWindow> voters = members.stream().filter(member -> !member.learner()).toList();
    return voters.stream()
        .map(voter -> Divergence.of(voter, cluster))
        .map(differing ->
            voters.stream().filter(each -> differing.stream().noneMatch(each::is)).count())
        .anyMatch(agreeing -> agreeing >= cluster.quorum());
  }

  private static Suspicion outlier(
      MemberWindow member, List<MemberWindow> others, ClusterWindow cluster) {
    List<MemberWindow> all = new ArrayList<>(others);
    all.addFirst(member);
    return suspicion(member.name(), "its data differs from the majority", all, cluster)
        .advice(
            ClusterSteps.etcdctl(
                "Save its data in case it is the right copy", member, "snapshot save diverged.db"),
            Step.of(
                cluster.comparison().hashes().isEmpty()
                    // Members with the same revision can still have different values.
                    ? "Then compare the others' hashes, and replace it: \"data-diverged\" in"
                        + " docs/runbook.md."
                    : "Then follow \"Replace a member\" in docs/runbook.md."));
  }

  private static Suspicion withoutMajority(List<MemberWindow> members, ClusterWindow cluster) {
    return suspicion(Finding.CLUSTER, "no majority is known to agree", members, cluster)
        .advice(
            ClusterSteps.etcdctl(
                "Do not remove a member yet. Compare them", cluster, "endpoint hashkv --cluster"),
            Step.of("Save a snapshot of each, and restore all members from the right one."));
  }

  /**
   * Creates the {@link Suspicion} that members hold different data. The first member in the list is
   * compared with the others. If the revisions prove the difference, the text shows the revisions.
   * Otherwise it shows the hashes.
   */
  private static Suspicion suspicion(
      String named, String text, List<MemberWindow> members, ClusterWindow cluster) {
    MemberWindow first = members.getFirst();
    Suspicion suspicion = Suspicion.of(named, Cause.DATA_DIVERGED, Severity.CRITICAL);
    DataHash hash = cluster.comparison().hashes().get(first.id());
    if (hash == null
        || members.stream().skip(1).allMatch(it -> Divergence.byRevision(first, it, cluster))) {
      return suspicion
          .text("%s (revisions: %s)".formatted(text, list(members, it -> revision(it, cluster))))
          .evidence("revision", revision(first, cluster), "KV.Range")
          .after(Thresholds.CONFIRM_NANOS);
    }
    return suspicion
        .text(
            "%s (hashes at revision %d: %s)"
                .formatted(text, hash.revision(), list(members, it -> hash(it, cluster))))
        .evidence("revision", hash.revision(), "Maintenance.HashKV");
  }

  private static String list(List<MemberWindow> members, Function<MemberWindow, Object> value) {
    return members.stream()
        .map(member -> member.name() + " " + value.apply(member))
        .collect(Collectors.joining(", "));
  }

  /**
   * Returns a member's revision. Prefers the revisions that were read to compare the members' data,
   * because those reads happened at nearly the same moment.
   */
  private static long revision(MemberWindow member, ClusterWindow cluster) {
    return cluster.comparison().revisions().reversed().stream()
        .filter(read -> read.memberId().equals(member.id()))
        .map(RevisionRead::revision)
        .findFirst()
        .orElse(Objects.requireNonNullElse(Lookback.last(member.canary().linearizable()), 0L));
  }

  /** Returns the hash as etcdctl prints it. */
  private static String hash(MemberWindow member, ClusterWindow cluster) {
    DataHash hash = cluster.comparison().hashes().get(member.id());
    return hash == null ? "unknown" : Integer.toUnsignedString(hash.hash());
  }
}
