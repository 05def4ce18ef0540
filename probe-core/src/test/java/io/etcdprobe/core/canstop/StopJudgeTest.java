package io.etcdprobe.core.canstop;

import static io.etcdprobe.core.availability.ServingState.DEFRAGMENTING;
import static io.etcdprobe.core.availability.ServingState.DOWN;
import static io.etcdprobe.core.availability.ServingState.NO_LEADER;
import static io.etcdprobe.core.availability.ServingState.SERVING;
import static io.etcdprobe.core.availability.ServingState.UNKNOWN;
import static io.etcdprobe.core.canstop.Clusters.change;
import static io.etcdprobe.core.canstop.Clusters.healthy;
import static io.etcdprobe.core.canstop.Clusters.member;
import static io.etcdprobe.core.canstop.Clusters.with;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.etcdprobe.core.availability.ClusterAvailability;
import io.etcdprobe.core.availability.ClusterAvailability.HoldReading;
import io.etcdprobe.core.availability.FreeSpace;
import io.etcdprobe.core.availability.MemberAvailability;
import io.etcdprobe.core.availability.MemberAvailability.Impairment;
import io.etcdprobe.core.availability.MemberAvailability.Links;
import io.etcdprobe.core.availability.MemberAvailability.Service;
import io.etcdprobe.core.availability.ServingState;
import io.etcdprobe.core.availability.StopHold;
import io.etcdprobe.core.common.timing.StallRanking;
import io.etcdprobe.core.member.Alarm;
import io.etcdprobe.core.member.EtcdVersion;
import io.etcdprobe.core.member.PeerCertificate;
import io.etcdprobe.core.member.V2Store;
import io.etcdprobe.core.member.VersionedOptions;
import io.etcdprobe.testing.Steps;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StopJudgeTest {

  private static final String YES = "yes; 2 of 3 voters remain (quorum is 2)";

  /** Returns the verdict and each reason with its advice, as one string. */
  private static String judge(ClusterAvailability cluster, String member, String purpose) {
    return text(
        StopJudge.judge(
            Instant.EPOCH,
            cluster,
            cluster.find(member).getFirst(),
            StopPurpose.parse(purpose),
            StallRanking.NONE));
  }

  private static String text(StopAnswer answer) {
    StringBuilder text = new StringBuilder(answer.verdict().key());
    for (StopReason reason : answer.reasons()) {
      text.append("; ").append(reason.text());
      if (!reason.advice().isEmpty()) {
        text.append(" -> ").append(Steps.flat(reason.advice()));
      }
    }
    return text.toString();
  }

  /**
   * Returns whether Raft can accept writes. Both an election and a commit need more than half of
   * the voters.
   */
  private static boolean writes(List<ServingState> voters, boolean unknownServe) {
    int votes = 0;
    for (ServingState voter : voters) {
      votes += voter == SERVING || (voter == UNKNOWN && unknownServe) ? 1 : 0;
    }
    return 2 * votes > voters.size();
  }

  @Property(tries = 3000)
  void allowsAStopOnlyIfEnoughVotersForAQuorumAreProvenToBeServing(
      @ForAll @Size(min = 1, max = 7) List<ServingState> voters,
      @ForAll @IntRange(max = 6) int index,
      @ForAll boolean removed) {
    int stopped = index % voters.size();
    ClusterAvailability cluster = Clusters.of(voters.toArray(ServingState[]::new));
    List<ServingState> after = new ArrayList<>(voters);
    if (removed) {
      after.remove(stopped);
    } else {
      after.set(stopped, DOWN);
    }

    StopVerdict verdict =
        StopJudge.judge(
                Instant.EPOCH,
                cluster,
                cluster.members().get(stopped),
                StopPurpose.parse(removed ? "remove" : "restart"),
                StallRanking.NONE)
            .verdict();

    switch (verdict) {
      case YES -> assertThat(writes(voters, false) && writes(after, false)).isTrue();
      case NO -> assertThat(writes(voters, true) && writes(after, true)).isFalse();
      case UNKNOWN -> {
        assertThat(writes(voters, false) && writes(after, false)).isFalse();
        assertThat(voters).contains(UNKNOWN);
      }
    }
  }

  @Property(tries = 500)
  void ignoresLearnersWhenCountingTheQuorum(
      @ForAll @Size(min = 1, max = 5) List<ServingState> voters, @ForAll ServingState learner) {
    ClusterAvailability cluster = Clusters.of(voters.toArray(ServingState[]::new));
    List<MemberAvailability> more = new ArrayList<>(cluster.members());
    more.add(member("m9", learner, true, false));
    ClusterAvailability larger = Clusters.cluster(more);

    assertThat(judge(larger, "m1", "restart")).isEqualTo(judge(cluster, "m1", "restart"));
    assertThat(judge(larger, "m9", "restart").equals("yes; it does not vote"))
        .isEqualTo(writes(voters, false));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "SERVING | m1 | no; it is the only voting member, so etcd would be unavailable"
            + " -> Add members first, or plan downtime.",
        "SERVING SERVING | m2 | no; 1 of 2 voters would remain (quorum is 2)",
        "SERVING SERVING SERVING | m2 | " + YES,
        "SERVING SERVING SERVING | m1 | "
            + YES
            + "; it is the leader -> To move the leadership to m2 before the stop, add"
            + " --move-leader.",
        "SERVING SERVING DOWN | m2 | no; 1 of 3 voters would remain (quorum is 2), because"
            + " m3 is not responding",
        "SERVING SERVING DOWN | m3 | " + YES,
        "SERVING DOWN DOWN | m3 | no; the cluster has no proven quorum: 1 of 3 voters is available"
            + " (quorum is 2), because m2 is not responding, m3 is not responding",
        "SERVING SERVING SERVING NEVER_STARTED | m2 | no; 2 of 4 voters would remain (quorum is 3),"
            + " because m4 has never been started",
        "SERVING SERVING UNKNOWN | m2 | unknown; 1 of 3 voters would remain (quorum is 2), because"
            + " m3 could not be checked",
        "SERVING SERVING SERVING BEHIND DOWN | m2 | no; 2 of 5 voters would remain (quorum is 3),"
            + " because m4 is behind or stuck, m5 is not responding"
      })
  void explainsWhetherAQuorumRemainsAfterTheStop(String states, String member, String answer) {
    ServingState[] voters =
        List.of(states.split(" ")).stream().map(ServingState::valueOf).toArray(ServingState[]::new);

    assertThat(judge(Clusters.of(voters), member, "restart")).isEqualTo(answer);
  }

  @Test
  void mentionsASlowMemberThatStaysUpAndDoesNotSuggestItAsTheNewLeader() {
    ClusterAvailability cluster =
        change(healthy(3), "m2", "impairment", new Impairment("disk slow", false));

    assertThat(judge(cluster, "m3", "restart"))
        .isEqualTo(YES + "; writes will depend on m2 (disk slow)");
    assertThat(judge(cluster, "m2", "restart")).isEqualTo(YES);
    assertThat(judge(cluster, "m1", "restart"))
        .endsWith("To move the leadership to m3 before the stop, add --move-leader.");
  }

  @Test
  void prefersANewLeaderThatReachesMorePeers() {
    ClusterAvailability cluster =
        change(
            healthy(5), "m2", "links", new MemberAvailability.Links(1, 1, List.of(), Instant.MAX));

    assertThat(judge(cluster, "m1", "restart")).startsWith("yes").contains("leadership to m3");
  }

  @Test
  void refusesAStopIfTheQuorumWouldThenDependOnAVerySlowMember() {
    Impairment severe = new Impairment("an fdatasync took 1.2s", true);
    ClusterAvailability three = change(healthy(3), "m3", "impairment", severe);

    assertThat(judge(three, "m2", "restart"))
        .startsWith("no; writes would depend on m3 (an fdatasync took 1.2s)");
    assertThat(judge(three, "m3", "restart")).isEqualTo(YES);
    assertThat(judge(change(healthy(5), "m3", "impairment", severe), "m2", "restart"))
        .startsWith("yes");
  }

  @Test
  void countsAMemberThatIsBothSlowAndDownOnlyOnce() {
    ClusterAvailability cluster =
        change(
            Clusters.of(SERVING, SERVING, DOWN, SERVING, SERVING),
            "m3",
            "impairment",
            new Impairment("disk slow", true));

    assertThat(judge(cluster, "m2", "restart"))
        .isEqualTo("yes; 3 of 5 voters remain (quorum is 3)");
  }

  private static Links hears(int atLeast, int atMost, String... down) {
    return new Links(atLeast, atMost, List.of(down), Instant.EPOCH);
  }

  @Test
  void allowsStoppingTheLeaderOnlyIfTheOthersAreProvenToReachEachOther() {
    String cut = "no; m2, m3 cannot reach each other, so they could not elect a new leader";

    assertThat(judge(change(healthy(3), "m2 m3", "links", hears(1, 1)), "m1", "restart"))
        .startsWith(cut);
    assertThat(judge(change(healthy(3), "m2", "links", hears(2, 2, "a3")), "m1", "remove"))
        .startsWith(cut);
    assertThat(judge(change(healthy(3), "m2 m3", "links", hears(1, 2)), "m1", "restart"))
        .startsWith(
            "unknown; it is the leader, and the links between the other members could not be"
                + " verified");
    assertThat(judge(change(healthy(3), "m2 m3", "links", null), "m1", "restart"))
        .startsWith("unknown");
    assertThat(judge(change(healthy(3), "m2", "links", null), "m1", "restart")).startsWith(YES);
    assertThat(judge(change(healthy(3), "m2 m3", "links", hears(1, 1)), "m2", "restart"))
        .isEqualTo(YES);
  }

  /**
   * Each bit of {@code cuts} stands for the link between two followers, and a 1 means that the link
   * is down. A member reports only how many peers it is connected to, not which ones.
   */
  @Property(tries = 2000)
  void refusesToStopTheLeaderIfNoFollowerCouldWinAnElection(
      @ForAll @IntRange(min = 3, max = 7) int size, @ForAll @IntRange(max = 32767) int cuts) {
    int[] followersHeard = new int[size + 1];
    int bit = 0;
    for (int one = 2; one <= size; one++) {
      for (int other = one + 1; other <= size; other++) {
        int up = 1 - ((cuts >> bit++) & 1);
        followersHeard[one] += up;
        followersHeard[other] += up;
      }
    }
    ClusterAvailability cluster = healthy(size);
    boolean electable = false;
    for (int i = 2; i <= size; i++) {
      cluster =
          change(cluster, "m" + i, "links", hears(followersHeard[i] + 1, followersHeard[i] + 1));
      electable |= 2 * (followersHeard[i] + 1) > size;
    }

    assertThat(judge(cluster, "m1", "restart")).startsWith(electable ? "yes" : "no");
  }

  @Test
  void doesNotCountALinkToALearnerAsAVote() {
    List<MemberAvailability> members = new ArrayList<>(healthy(3).members());
    members.add(member("m4", SERVING, true, false));

    assertThat(
            judge(
                change(Clusters.cluster(members), "m2 m3", "links", hears(2, 2)), "m1", "restart"))
        .startsWith("unknown");
  }

  @Test
  void allowsAStopDuringANoSpaceAlarmOnlyIfItHelpsToFixTheAlarm() {
    ClusterAvailability full = Clusters.cluster(healthy(3).members(), new Alarm("a2", "NOSPACE"));

    assertThat(judge(full, "m3", "restart"))
        .isEqualTo(
            "no; the NOSPACE alarm blocks writes -> Clear the alarm first. To see how: `sudo"
                + " etcd-probe check`");
    assertThat(judge(full, "m2", "remove")).startsWith("no");
    assertThat(judge(full, "m3", "defrag")).startsWith("yes");
    assertThat(judge(full, "m2", "restart")).startsWith(YES).contains("--quota-backend-bytes");
    assertThat(judge(change(full, "m3", "quotaTooSmall", true), "m3", "restart")).startsWith(YES);
  }

  private static ClusterAvailability diverged(ClusterAvailability cluster) {
    return change(
        change(cluster, "m1", "differsFrom", List.of("a2", "a3")),
        "m2 m3",
        "differsFrom",
        List.of("a1"));
  }

  @Test
  void allowsStoppingOnlyTheMemberWhoseDataDiffersFromTheMajority() {
    for (String purpose : List.of("restart", "remove", "defrag")) {
      assertThat(judge(diverged(healthy(3)), "m1", purpose)).startsWith("yes");
      assertThat(judge(diverged(healthy(3)), "m2", purpose))
          .startsWith("no; the data of m1 differs from that of the majority -> Replace m1 first");
    }
    ClusterAvailability allDiffer =
        change(
            change(diverged(healthy(3)), "m2", "differsFrom", List.of("a1", "a3")),
            "m3",
            "differsFrom",
            List.of("a1", "a2"));
    assertThat(judge(allDiffer, "m1", "remove")).startsWith("no; the members hold different data");
    assertThat(judge(with(healthy(3), "comparing", true), "m2", "restart")).startsWith("unknown");
  }

  @Test
  void doesNotAssumeThatACorruptAlarmNamesTheCorruptMember() {
    ClusterAvailability corrupt =
        Clusters.cluster(healthy(3).members(), new Alarm("a2", "CORRUPT"));

    assertThat(judge(corrupt, "m2", "remove")).startsWith("no; the CORRUPT alarm blocks writes");
    assertThat(judge(diverged(corrupt), "m2", "remove")).startsWith("no");
    assertThat(judge(diverged(corrupt), "m1", "remove")).startsWith("yes");
  }

  private static PeerCertificate valid(long fromSeconds, long untilSeconds) {
    return new PeerCertificate(
        Instant.ofEpochSecond(fromSeconds), Instant.ofEpochSecond(untilSeconds), true);
  }

  @Test
  void requiresPeerCertificatesToStayValidUntilTheRestartIsOver() {
    ClusterAvailability tls =
        change(
            change(healthy(3), "m1 m2 m3", "peerTls", true),
            "m1 m2 m3",
            "certificate",
            valid(-99, 3600));
    ClusterAvailability expired = change(tls, "m2", "certificate", valid(-99, -1));
    ClusterAvailability unread =
        change(change(tls, "m2", "certificate", null), "m2", "certificateError", "refused");

    assertThat(judge(tls, "m2", "restart")).isEqualTo(YES);
    assertThat(judge(expired, "m2", "restart"))
        .startsWith("no; the peer certificate of m2 expired at 1969-12-31T23:59:59Z");
    assertThat(judge(expired, "m3", "restart"))
        .startsWith("no; the peer certificate of m2 expired");
    assertThat(judge(expired, "m2", "remove")).startsWith("yes");
    assertThat(judge(expired, "m2", "defrag")).startsWith("yes");
    assertThat(judge(change(tls, "m2", "certificate", valid(-99, 60)), "m2", "restart"))
        .contains("expires at");
    assertThat(judge(change(tls, "m2", "certificate", valid(60, 3600)), "m2", "restart"))
        .contains("is not valid before");
    assertThat(
            judge(
                change(tls, "m2", "certificate", with(valid(-99, -1), "verified", false)),
                "m2",
                "restart"))
        .isEqualTo(YES);
    assertThat(judge(unread, "m2", "restart"))
        .startsWith("unknown; the peer certificate of m2 could not be read: refused");
  }

  @Test
  void reportsUnknownWhenMemberListOrAlarmsCannotBeRead() {
    assertThat(judge(with(healthy(3), "listError", "connection refused"), "m2", "restart"))
        .isEqualTo("unknown; connection refused");
    assertThat(judge(with(healthy(3), "alarmsSeen", false), "m2", "restart"))
        .isEqualTo("unknown; the alarms could not be read from any member");
  }

  private static String confirm(
      ClusterAvailability cluster, String member, @Nullable HoldReading hold) {
    return text(
        StopJudge.confirm(
            Instant.EPOCH,
            with(cluster, "hold", hold),
            cluster.find(member).getFirst(),
            StopPurpose.RESTART,
            Instant.EPOCH,
            StallRanking.NONE));
  }

  @Test
  void confirmsAStopOnlyWithDataCollectedAfterTheRequest() {
    Instant earlier = Instant.EPOCH.minusMillis(1);
    HoldReading none = new HoldReading(Instant.EPOCH, null, null);
    ClusterAvailability oldLinks =
        change(healthy(3), "m2 m3", "links", new Links(2, 2, List.of(), earlier));

    assertThat(confirm(healthy(3), "m2", none)).isEqualTo(YES);
    assertThat(
            confirm(
                change(healthy(3), "m3", "service", new Service(SERVING, earlier, null)),
                "m2",
                none))
        .isEqualTo("unknown; there are no current readings of m3");
    assertThat(confirm(oldLinks, "m1", none))
        .startsWith("unknown; it is the leader, and the links");
    assertThat(confirm(healthy(3), "m2", new HoldReading(earlier, null, null)))
        .startsWith("unknown");
    assertThat(confirm(healthy(3), "m2", null)).startsWith("unknown");
  }

  @Test
  void confirmsAStopOnlyIfNoOtherMemberHasTheExclusivePermissionToStop() {
    HoldReading held =
        new HoldReading(Instant.EPOCH, new StopHold("a2", "m2", "node2", Instant.EPOCH), null);

    assertThat(confirm(healthy(3), "m2", held)).isEqualTo(YES);
    assertThat(confirm(healthy(3), "m3", held))
        .startsWith("no; node2 has a hold for stopping m2 until");
    assertThat(confirm(healthy(3), "m3", new HoldReading(Instant.EPOCH, null, "permission denied")))
        .startsWith("unknown; permission denied");
  }

  @Test
  void refusesAStopWhenThereIsNoLeader() {
    assertThat(judge(Clusters.of(NO_LEADER, NO_LEADER, NO_LEADER), "m1", "restart"))
        .startsWith("no; the cluster has no proven quorum: 0 of 3 voters are available");
    assertThat(judge(change(healthy(3), "m1", "leader", false), "m1", "restart"))
        .isEqualTo("no; the cluster has no working leader");
  }

  @Test
  void allowsOneDefragmentationAtATimeAndMentionsIfTheMemberIsTheLeader() {
    assertThat(judge(healthy(3), "m2", "defrag"))
        .isEqualTo("yes; 3 of 3 voters are available (quorum is 2)");
    assertThat(judge(Clusters.of(SERVING, SERVING, DEFRAGMENTING), "m2", "defrag"))
        .isEqualTo("no; m3 is being defragmented");
    assertThat(judge(Clusters.of(SERVING), "m1", "defrag"))
        .startsWith("yes")
        .endsWith("no other member serves requests meanwhile -> Defragment at a quiet time.");
    assertThat(judge(healthy(3), "m1", "defrag")).startsWith("yes").contains("it is the leader");
  }

  @Test
  void aRollingDefragmentationNeedsAllVotersButNotTheFreeSpaceOfOtherNodes() {
    ClusterAvailability unseen =
        change(change(healthy(3), "m2", "dbInUseBytes", 900_000_000L), "m2", "freeSpace", null);

    assertThat(rolling(unseen).verdict()).isEqualTo(StopVerdict.YES);
    assertThat(rolling(Clusters.of(SERVING, SERVING, DOWN)).reasons())
        .contains(StopReason.no("m3 is not responding"));
  }

  private static StopAnswer rolling(ClusterAvailability cluster) {
    return StopJudge.judge(
        Instant.EPOCH,
        cluster,
        cluster.find("m2").getFirst(),
        StopPurpose.ROLLING_DEFRAG,
        StallRanking.NONE);
  }

  @Test
  void checksFreeSpaceForDefragmentationAndRestart() {
    ClusterAvailability large = change(healthy(3), "m2", "dbInUseBytes", 900_000_000L);

    ClusterAvailability unseen = change(large, "m2", "freeSpace", null);
    assertThat(judge(unseen, "m2", "defrag"))
        .startsWith("unknown; the defragmentation needs 964 MB");
    assertThat(judge(unseen, "m2", "restart"))
        .startsWith(YES + "; its free disk space was not checked");
    assertThat(
            judge(
                change(large, "m2", "freeSpace", new FreeSpace(950_000_000L, null)),
                "m2",
                "defrag"))
        .isEqualTo(
            "no; its volume has 950 MB free, and the defragmentation needs 964 MB -> Free some"
                + " space first.");
    ClusterAvailability full = change(large, "m2", "freeSpace", new FreeSpace(20_000_000L, null));
    assertThat(judge(full, "m2", "restart"))
        .startsWith("no; its volume has 20 MB free, and the start needs 64 MB");
    assertThat(judge(full, "m2", "remove")).startsWith("yes");
  }

  @Test
  void allowsRemovalOnlyIfRemainingVotersHaveAQuorum() {
    assertThat(judge(Clusters.of(SERVING), "m1", "remove"))
        .startsWith("no; it is the only voting member, so the data would be lost");
    assertThat(judge(healthy(3), "m2", "remove"))
        .startsWith(
            "yes; 2 of 2 voters remain (quorum is 2); the remaining cluster of 2"
                + " tolerates no failure");
    assertThat(judge(Clusters.of(SERVING, SERVING, DOWN), "m3", "remove"))
        .isEqualTo("yes; 2 of 2 voters remain (quorum is 2)");
    assertThat(judge(Clusters.of(SERVING, SERVING, DOWN), "m2", "remove"))
        .isEqualTo("no; 1 of 2 voters would remain (quorum is 2), because m3 is not responding");
  }

  /**
   * The columns are the cluster version, the version of m1 and m2, the version of m3, m2's target
   * version, and the expected answer.
   */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "3.5 | 3.5.30 | 3.5.30 | 3.5.31 | " + YES,
        "3.5 | 3.5.30 | 3.5.30 | 3.5.26 | " + YES,
        "3.5 | 3.5.30 | 3.5.30 | 3.6.0 | " + YES,
        "3.5 | 3.6.1 | 3.5.30 | 3.6.1 | " + YES,
        "3.5 | 3.5.30 | | 3.5.31 | " + YES,
        "3.4 | 3.5.30 | 3.4.23 | 3.4.23 | " + YES,
        "3.5 | 3.6.1 | 3.6.1 | 3.5.30 | " + YES,
        "3.6 | 3.6.11 | 3.6.11 | 3.7.0 | " + YES,
        "3.5 | 3.5.30 | 3.5.25 | 3.6.0 | no; m3 runs 3.5.25, from which etcd does not support an"
            + " upgrade to 3.6 -> Upgrade all members to 3.5.26 or later first.",
        "3.6 | 3.6.11 | 3.6.10 | 3.7.0 | no; m3 runs 3.6.10, from which etcd does not support an"
            + " upgrade to 3.7 -> Upgrade all members to 3.6.11 or later first.",
        "3.4 | 3.4.30 | 3.4.30 | 3.6.0 | no; m1, m2, m3 run 3.4.30, and an upgrade cannot skip a"
            + " minor version -> Upgrade all members to 3.5 first.",
        "3.4 | 3.5.30 | 3.4.30 | 3.6.0 | no; m3 runs 3.4.30, and an upgrade cannot skip a minor"
            + " version -> Upgrade all members to 3.5 first.",
        "3.6 | 3.6.1 | 3.6.1 | 3.5.30 | no; the cluster version is 3.6, so 3.5.30 refuses to start"
            + " -> Enable the downgrade first: `env ETCDCTL_ENDPOINTS=http://m1:2379 etcdctl"
            + " downgrade enable 3.5`",
        "3.5 | 3.5.1 | 3.5.1 | 3.4.30 | no; the cluster version is 3.5, so 3.4.30 refuses to start"
            + " -> Restore a snapshot from before the upgrade instead.",
        "3.5 | 3.5.1 | 3.5.1 | 3.4.32 | unknown; the cluster version is 3.5, so 3.4.32 starts only"
            + " with --next-cluster-version-compatible -> Follow etcd's guide for the downgrade"
            + " from 3.5 to 3.4.",
        " | 3.5.30 | 3.5.30 | 3.4.23 | unknown; a rollback depends on the cluster version, which"
            + " only /metrics shows -> Pass --metrics-endpoints.",
        "3.5 | 3.6.14 | 3.6.14 | 3.7.1 | no; the cluster version is 3.5, and an upgrade cannot"
            + " skip a minor version -> Wait until the cluster version rises. If a downgrade is"
            + " enabled, cancel it first.",
        " | 3.6.14 | 3.6.14 | 3.7.1 | unknown; an upgrade depends on the cluster version, which"
            + " only /metrics shows -> Pass --metrics-endpoints.",
        "3.5 | 3.5.30 | | 3.6.0 | unknown; the version of m3 is unknown"
      })
  void followsEtcdsRulesForUpgradesAndRollbacks(
      @Nullable String agreed, String first, @Nullable String third, String target, String answer) {
    ClusterAvailability cluster =
        change(with(healthy(3), "version", agreed), "m1", "v2Store", V2Store.EMPTY);
    cluster = change(change(cluster, "m1 m2", "version", first), "m3", "version", third);

    assertThat(upgrade(cluster, target)).isEqualTo(answer);
  }

  /** Returns the answer for m2 without the note about the snapshot, which every yes must have. */
  private static String upgrade(ClusterAvailability cluster, String target) {
    String answer = judge(cluster, "m2", "upgrade=" + target);
    String note =
        "; it was not checked that your build of "
            + target
            + " starts with this data and these option values, or works with your clients";
    String step =
        " -> Save a snapshot first: `env ETCDCTL_ENDPOINTS=http://m1:2379 etcdctl snapshot save"
            + " before-upgrade.db`";
    if (answer.startsWith("yes")) {
      assertThat(answer).contains(note + step);
    }
    return answer.replace(answer.startsWith("no") ? note : note + step, "");
  }

  /**
   * The columns are both versions, a flag, a configured option (empty if unreadable) and a reason.
   */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "3.6.14 | 3.7.1 | experimental-initial-corrupt-check | | no; etcd 3.7 refuses to start"
            + " with --experimental-initial-corrupt-check ->",
        "3.5.30 | 3.6.6 | experimental-initial-corrupt-check | name | " + YES,
        "3.6.14 | 3.5.30 | feature-gates | | no; etcd 3.5 refuses to start with --feature-gates",
        "3.5.30 | 3.6.6 | name | proxy | "
            + YES
            + "; its configuration sets proxy, which etcd 3.6 ignores",
        "3.5.30 | 3.6.6 | | proxy | unknown; its configuration sets proxy",
        "3.5.30 | 3.6.6 | | | " + YES + "; its flags were not checked",
        "3.5.30 | 3.6.6 | name | | " + YES + "; its ETCD_* variables and configuration file were",
        "3.7.1 | 3.8.0 | feature-gates | name | " + YES + "; the flags of etcd 3.8 are unknown"
      })
  void checksThatTheTargetVersionHasTheMembersOptions(
      String own,
      String target,
      @Nullable String flag,
      @Nullable String configured,
      String answer) {
    String agreed = EtcdVersion.seriesOf(own.compareTo(target) < 0 ? own : target);
    ClusterAvailability cluster =
        change(with(healthy(3), "version", agreed), "m1 m2 m3", "version", own);
    VersionedOptions options =
        new VersionedOptions(
            flag == null ? null : List.of(flag), configured == null ? null : List.of(configured));
    cluster = change(change(cluster, "m2", "options", options), "m2", "v2Store", V2Store.EMPTY);

    assertThat(upgrade(cluster, target)).startsWith(answer);
  }

  @Test
  void refusesADowngradeUntilTheMembersDataHasTheOlderFormat() {
    ClusterAvailability cluster =
        change(with(healthy(3), "version", "3.5"), "m1 m2 m3", "version", "3.6.1");

    assertThat(judge(change(cluster, "m2", "storageVersion", "3.6.0"), "m2", "upgrade=3.5.30"))
        .startsWith("no; its data still has the format of 3.6");
    assertThat(upgrade(change(cluster, "m2", "storageVersion", "3.5.0"), "3.5.30")).isEqualTo(YES);
  }

  @Test
  void refusesTheUpgradeTo36WhileTheV2StoreIsInUse() {
    ClusterAvailability used = change(healthy(3), "m3", "v2Store", V2Store.IN_USE);

    assertThat(judge(used, "m2", "upgrade=3.6.6")).startsWith("no; the v2 store is in use");
    assertThat(upgrade(used, "3.5.31")).isEqualTo(YES);
    assertThat(
            judge(
                change(with(healthy(3), "version", "3.5"), "m1 m2 m3", "v2Store", V2Store.HIDDEN),
                "m2",
                "upgrade=3.6.6"))
        .startsWith(YES)
        .contains("with the etcdutl of 3.5: `sudo etcdutl check v2store");
  }

  @Test
  void findsAMemberByNameIdOrUrl() {
    ClusterAvailability cluster = Clusters.of(SERVING, SERVING, UNKNOWN);

    for (String text : List.of("m2", "a2", "0xA2", "00a2", "http://m2:2379/", "M2:2380")) {
      assertThat(cluster.find(text)).as(text).containsExactly(cluster.members().get(1));
    }
    assertThat(cluster.find("m4")).isEmpty();
    assertThat(cluster.find("")).isEmpty();
  }

  /**
   * A member without a name is shown by its address, or by its ID if the address is also unknown.
   */
  @ParameterizedTest
  @CsvSource({"10.0.0.4:2380, true", "a4, true", "m4, false"})
  void detectsAMemberThatHasNoNameYet(String name, boolean unnamed) {
    MemberAvailability member =
        with(
            with(member("m4", UNKNOWN, true, false), "name", name),
            "urls",
            List.of("http://10.0.0.4:2380"));

    assertThat(Clusters.cluster(List.of(member)).hasUnnamed()).isEqualTo(unnamed);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "drain|'drain' is not a purpose. Use restart, reboot, defrag, remove or upgrade=VERSION",
        "upgrade|'upgrade' is not a purpose. Use restart, reboot, defrag, remove or"
            + " upgrade=VERSION",
        "upgrade=3.6|'3.6' is not a version. Write it like upgrade=3.5.26"
      })
  void rejectsAnInvalidPurposeForTheStop(String text, String message) {
    assertThatThrownBy(() -> StopPurpose.parse(text)).hasMessage(message);
  }
}
