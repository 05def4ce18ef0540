package io.etcdprobe.core.watch.rule.raft;

import io.etcdprobe.core.common.latency.ValueText;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.common.text.Where.Role;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Measure;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.member.EtcdMetric;
import io.etcdprobe.core.member.MemberInfo;
import io.etcdprobe.core.member.MetricsReading;
import io.etcdprobe.core.watch.Thresholds;
import io.etcdprobe.core.watch.fact.Facts;
import io.etcdprobe.core.watch.fact.LaggingMembers;
import io.etcdprobe.core.watch.fact.Quorum;
import io.etcdprobe.core.watch.rule.Absence;
import io.etcdprobe.core.watch.rule.Rule;
import io.etcdprobe.core.watch.rule.Suspicion;
import io.etcdprobe.core.watch.window.ClusterWindow;
import io.etcdprobe.core.watch.window.Lookback;
import io.etcdprobe.core.watch.window.MemberWindow;
import io.etcdprobe.core.watch.window.NodeReading;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reports members that are running but do not serve clients yet. The finding also says how many
 * members are left for the quorum. There are two cases.
 *
 * <p>A member that was replaced, or was down for a long time, must first catch up. The leader sends
 * only the missing entries if it still has them, and otherwise its whole database. With a slow disk
 * or network, this takes minutes. The member confirms no writes during that time.
 *
 * <p>A restarted member must first read its own data.
 *
 * <p>In both cases the client port is open but does not respond. etcd opens its ports first, but
 * handles requests only after the member has published its name and URLs (embed/etcd.go).
 *
 * <p>The finding is a warning if the failure of one more member would cost the quorum.
 */
public final class ServingRule implements Rule {

  @Override
  public List<Suspicion> suspect(Facts facts) {
    ClusterWindow cluster = facts.window();
    List<Suspicion> suspicions = new ArrayList<>();
    for (MemberWindow member : cluster.members()) {
      Suspicion found = notServing(member, facts);
      if (found != null) {
        suspicions.add(withoutQuorum(found, member, facts));
      }
    }
    for (MemberInfo member : unwatched(cluster)) {
      String why = getsDatabase(member.id(), cluster);
      if (why == null && member.neverStarted() && LaggingMembers.connected(member.id(), cluster)) {
        why = "it runs but has not published its client URLs yet";
      }
      if (why != null) {
        suspicions.add(suspicion(member.displayName(), member.learner(), why, facts));
      }
    }
    return suspicions;
  }

  private static @Nullable Suspicion notServing(MemberWindow member, Facts facts) {
    ClusterWindow cluster = facts.window();
    String name = member.name();
    String why = getsDatabase(member.id(), cluster);
    if (why != null) {
      return suspicion(name, member.learner(), why, facts);
    }
    if (!facts.of(member).unresponsive() || !facts.of(member).starting()) {
      return null;
    }
    if (!LaggingMembers.writes(member, cluster)) {
      return suspicion(
          name,
          member.learner(),
          "its port is open, but it has not responded since it started",
          facts);
    }
    // From here, a member that is short of CPU looks the same as one that has just started.
    String silent = Absence.length(Lookback.failing(member.raft(), cluster.nowNanos()));
    return suspicion(name, member.learner(), "it runs but has not responded for " + silent, facts)
        .advice(
            Step.of(
                "If "
                    + name
                    + " has just started, wait until it serves requests before you stop another"
                    + " member."),
            Step.check("Otherwise, see what slows it down", name));
  }

  /** Rates a member as critical if it waits for a quorum that does not exist. */
  private static Suspicion withoutQuorum(Suspicion starting, MemberWindow member, Facts facts) {
    NodeReading.Waiting waiting = facts.window().membership().node().waiting();
    if (waiting == null || !waiting.includes(member.id()) || facts.quorum().margin() >= 0) {
      return starting;
    }
    return starting
        .withSeverity(Severity.CRITICAL)
        .text("it runs but has not joined a quorum, and " + facts.quorum().text())
        .advice(
            waiting.peers().isEmpty()
                ? Step.check("Test the peer ports", Role.EACH_MEMBER)
                : Step.of(
                    "The peer ports respond, so look in etcd's log for rejected peer certificates"
                        + " or a cluster ID mismatch."));
  }

  private static List<MemberInfo> unwatched(ClusterWindow cluster) {
    return Stream.concat(
            cluster.membership().unwatched().stream(),
            cluster.membership().neverStarted().stream().map(listed -> listed.member()))
        .toList();
  }

  private static @Nullable String getsDatabase(String id, ClusterWindow cluster) {
    MemberWindow sender = LaggingMembers.sender(id, cluster).orElse(null);
    NodeReading.Waiting local = cluster.membership().node().waiting();
    long received = local != null && local.self().id().equals(id) ? local.receivedBytes() : 0;
    String part = received == 0 ? "" : ValueText.bytes(received) + " of ";
    if (sender == null) {
      // The transfer can fill the link, so that the sender's metrics do not arrive.
      return received == 0 ? null : "it has received " + part + "a snapshot from the leader";
    }
    MetricsReading metrics = Lookback.last(sender.metrics());
    double bytes = metrics == null ? 0 : metrics.value(EtcdMetric.DB_SIZE);
    return sender.name()
        + " is sending it the whole database"
        + (bytes > 0 ? " (" + part + ValueText.bytes(bytes) + ")" : "");
  }

  private static Suspicion suspicion(String member, boolean learner, String why, Facts facts) {
    Quorum quorum = facts.quorum();
    boolean spare = learner || quorum.margin() > 0;
    return Suspicion.of(member, Cause.NOT_SERVING, spare ? Severity.INFO : Severity.WARNING)
        .text(
            why
                + (learner ? ", and as a learner it does not vote" : ", so " + quorum.text())
                + (spare ? "" : ", with none to spare"))
        .evidence(Measure.MEMBERS_RESPONDING, quorum.serving(), "/debug/vars")
        .evidence(Measure.QUORUM, quorum.needed(), "Cluster.MemberList")
        .after(Thresholds.LASTING_NANOS);
  }
}
