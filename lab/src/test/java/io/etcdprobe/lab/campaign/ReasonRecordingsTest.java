package io.etcdprobe.lab.campaign;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.etcdprobe.cli.Main;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.testing.Generated;
import io.etcdprobe.testing.Sweep;
import io.etcdprobe.watch.trace.Replay;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Replays real runs of {@code check} for the reasons that the campaign does not cause. */
@Sweep
class ReasonRecordingsTest {

  private static final Path RECORDINGS = Path.of("waits/recordings");

  @ParameterizedTest
  @CsvSource({
    "discards, warning, m1 disk-slow discards",
    "page-fault, warning, m1 cpu-starved page-fault",
    "database-read, critical, m1 unresponsive database-read",
    "compaction, warning, m1 compaction",
    "narrow-link, critical, m3 network-slow",
    "narrow-link-follower, critical, m3 follower-lagging",
    "snapshot, ok, m4 not-serving",
    "distance, ok,",
    "unit-cpu-quota, warning, default cpu-starved cpu-limit",
    "unit-memory-max, critical,"
  })
  void findsTheReason(String name, String status, @Nullable String finding) throws IOException {
    JsonNode result = new ObjectMapper().readTree(replay(RECORDINGS, name, "json"));

    Generated.assertFile(RECORDINGS.resolve(name + ".out"), replay(RECORDINGS, name, "text"));
    assertThat(result.path("status").asText()).isEqualTo(status);
    if (finding != null) {
      assertThat(result.at("/watch/findings").valueStream().map(ReasonRecordingsTest::claim))
          .contains(finding);
    }
  }

  @ParameterizedTest
  @CsvSource({"restart-loop, ongoing, restart-loop", "throttled-earlier, incidents, cpu-starved"})
  void liftsTheCpuLimitThatTheCgroupHasCounted(String name, String list, String cause)
      throws IOException {
    JsonNode result = new ObjectMapper().readTree(replay(RECORDINGS, name, "json"));

    Generated.assertFile(RECORDINGS.resolve(name + ".out"), replay(RECORDINGS, name, "text"));
    assertThat(result.at("/earlier/" + list + "/0/member").asText()).isEqualTo("node3");
    assertThat(result.at("/earlier/" + list + "/0/cause").asText()).isEqualTo(cause);
    assertThat(result.path("next").findValues("command").toString()).contains("cpu.cfs_quota_us");
  }

  /**
   * m2 was down, and m1's flushes took 1.5s for 66s. No write succeeded in that time. The row about
   * m3 is wrong, because an earlier build wrote the recorded history.
   */
  @Test
  void describesAnOutageFromTwoFaults() throws IOException {
    Path overlaps = Path.of("overlaps");
    JsonNode during = new ObjectMapper().readTree(replay(overlaps, "during", "json"));

    assertThat(during.at("/watch/findings").findValuesAsText("effect"))
        .contains("no-commits")
        .doesNotContain("no-spare-member");
    for (String name : List.of("during", "after")) {
      Generated.assertFile(overlaps.resolve(name + ".out"), replay(overlaps, name, "text"));
    }
  }

  /** See {@code overlaps/README.md} for the truth. */
  @ParameterizedTest
  @CsvSource({
    "api-server-down, warning, '', apiserver-etcd-client",
    "cpu-limit, critical, cp-3 cpu-starved, manifest on cp-3",
    "cut-after-cpu-limit, critical, cp-2 network-partition, etcd-probe-gq2rh",
    "quorum-after-nospace, critical, cp-3 member-down;cp-1 member-down, /var/log/pods"
  })
  void leadsAUserWithOnlyKubectlToThePresentFault(
      String fault, String status, String ongoing, String step) throws IOException {
    Path overlaps = Path.of("overlaps");
    String name = "kubectl-" + fault;
    JsonNode result = new ObjectMapper().readTree(replay(overlaps, name, "json"));

    Generated.assertFile(overlaps.resolve(name + ".out"), replay(overlaps, name, "text"));
    assertThat(result.path("status").asText()).isEqualTo(status);
    assertThat(
            result
                .at("/earlier/ongoing")
                .valueStream()
                .map(ReasonRecordingsTest::claim)
                .collect(Collectors.joining(";")))
        .isEqualTo(ongoing);
    assertThat(result.path("next").toString()).contains(step);
  }

  @Test
  void doesNotBeginAMembersExitAtAnAlarmThatHasEnded() throws IOException {
    JsonNode result =
        new ObjectMapper()
            .readTree(replay(Path.of("overlaps"), "kubectl-quorum-after-nospace", "json"));

    assertThat(result.at("/earlier/ongoing/1/time/from").asText()).contains("T16:49:17");
  }

  /** See {@code overlaps/README.md} for the truth. */
  @ParameterizedTest
  @CsvSource({
    "slow-and-paused-after, node2 node3",
    "slow-and-paused, node2 node3",
    "cut-and-stopped-after, node3",
    "slow-and-mute-after, node1 node3"
  })
  void blamesNoHealthyMemberForOverlappingFaults(String name, String members) throws IOException {
    Path overlaps = Path.of("overlaps");
    JsonNode result = new ObjectMapper().readTree(replay(overlaps, name, "json"));

    Generated.assertFile(overlaps.resolve(name + ".out"), replay(overlaps, name, "text"));
    assertThat(Answer.earlier(result))
        .filteredOn(each -> each.hasNonNull("cause"))
        .extracting(each -> each.path("member").asText())
        .containsOnly(members.split(" "));
    assertThat(result.at("/earlier/risks").findValuesAsText("member"))
        .isSubsetOf(members.split(" "));
  }

  @Test
  void datesAnOutageThatBeganAMinuteBeforeTheCheck() throws IOException {
    Path overlaps = Path.of("overlaps");
    JsonNode result = new ObjectMapper().readTree(replay(overlaps, "both-paused", "json"));

    Generated.assertFile(
        overlaps.resolve("both-paused.out"), replay(overlaps, "both-paused", "text"));
    assertThat(result.path("items").valueStream())
        .extracting(each -> each.path("topic").asText(), each -> each.path("status").textValue())
        .contains(tuple("ongoing", "critical"), tuple("disk", null));
    assertThat(result.at("/earlier/ongoing/0/harm/kind").asText()).isEqualTo("no-quorum");
    assertThat(result.at("/earlier/ongoing/0/time/from").asText())
        .startsWith("2027-01-03T15:23:58");
  }

  @ParameterizedTest
  @CsvSource({
    "cut-and-frozen, node3 disk-stall",
    "cut-and-frozen-own, node3 disk-stall frozen-filesystem"
  })
  void namesAFollowerThatHangsBehindALeaderThatSteppedDown(String name, String hang)
      throws IOException {
    Path overlaps = Path.of("overlaps");
    JsonNode result = new ObjectMapper().readTree(replay(overlaps, name, "json"));

    Generated.assertFile(overlaps.resolve(name + ".out"), replay(overlaps, name, "text"));
    assertThat(result.at("/watch/findings").valueStream().map(ReasonRecordingsTest::claim))
        .contains(hang, "node2 network-partition")
        .noneMatch(claim -> claim.startsWith("node1"));
    assertThat(result.at("/watch/cluster/leader").isNull()).isTrue();
  }

  @Test
  void doesNotCallTheDisksOkWhileWritesStall() throws IOException {
    JsonNode result =
        new ObjectMapper().readTree(replay(Path.of("overlaps"), "link-and-frozen", "json"));

    assertThat(result.path("items").valueStream())
        .filteredOn(each -> each.path("topic").asText().equals("disk"))
        .singleElement()
        .matches(disk -> disk.path("status").isNull());
  }

  @Test
  void countsNoVotersThatOnlyTimeOutAsMissing() throws IOException {
    Path overlaps = Path.of("overlaps");
    String name = "slow-and-paused-can-stop";
    JsonNode answer = new ObjectMapper().readTree(replay("can-stop", overlaps, name, "json"));

    Generated.assertFile(
        overlaps.resolve(name + ".out"), replay("can-stop", overlaps, name, "text"));
    assertThat(answer.path("verdict").asText()).isEqualTo("no");
  }

  /** The leader node3 lost 40% of its packets, so that the healthy node2 fell behind. */
  @Test
  void doesNotBlameAFollowerForTheLeadersLink() throws IOException {
    JsonNode result = new ObjectMapper().readTree(replay(Path.of("links"), "loss-leader", "json"));

    assertThat(result.at("/watch/findings").valueStream().map(ReasonRecordingsTest::claim))
        .contains("node3 network-loss")
        .noneMatch(claim -> claim.startsWith("node2"));
  }

  @ParameterizedTest
  @CsvSource({
    "peers-off, No quorum, cp-2 and cp-3",
    "cut-own, No quorum, node1 and node3",
    "route-blackhole, No quorum, the routes",
    "interface-down, node2, the cable"
  })
  void beginsWithTheMissingMembersUnlessTheOwnLinkIsAtFault(String name, String lead, String step)
      throws IOException {
    JsonNode result = new ObjectMapper().readTree(replay(Path.of("links"), name, "json"));
    String text = replay(Path.of("links"), name, "text");

    Generated.assertFile(Path.of("links", name + ".out"), text);
    assertThat(text).startsWith("CRITICAL  " + lead);
    assertThat(result.path("items").valueStream())
        .extracting(each -> each.path("topic").asText(), each -> each.path("status").textValue())
        .contains(tuple("quorum", "critical"));
    assertThat(text.lines().filter(line -> line.startsWith("Next")))
        .singleElement()
        .asString()
        .contains(step);
  }

  /** The flushes of the leader node3 took 220ms. The printed command ended the harm. */
  @Test
  void givesADirectMoveIfTheLeaderIsTooSlowForAProof() throws IOException {
    JsonNode answer =
        new ObjectMapper().readTree(replay("can-stop", RECORDINGS, "slow-leader-move", "json"));

    assertThat(answer.path("verdict").asText()).isEqualTo("no");
    assertThat(answer.findValues("command").stream().flatMap(JsonNode::valueStream))
        .map(JsonNode::asText)
        .containsSequence("move-leader", "25d6c83b370ba460");
  }

  @ParameterizedTest
  @CsvSource({
    "cut-one-way, m3, m1, false",
    "cut-slow-peer, m1, m2, true",
    "black-hole-receiver, node1, node3, false"
  })
  void doesNotBlameTheLeaderWhenOnlyOneFollowerIsCutOffFromIt(
      String name, String leader, String follower, boolean noRoute) throws IOException {
    assertThat(sidecarFindings(name))
        .filteredOn(each -> each.severity() != Severity.INFO)
        .anyMatch(each -> each.member().equals(follower) && each.cause() == Cause.NETWORK_PARTITION)
        .filteredOn(each -> each.member().equals(leader))
        // Without a route, the leader really cannot be reached from this node.
        .allMatch(each -> noRoute && each.cause() == Cause.NOT_REACHABLE);
  }

  @Test
  void ratesRequestsThatKeepFailingAsCriticalBeforeTheCauseIsKnown() throws IOException {
    assertThat(sidecarFindings("black-hole-receiver"))
        .filteredOn(each -> each.cause() == Cause.REQUESTS_FAIL)
        // A finding without evidence only states an incident's harm, and no rule has rated it.
        .filteredOn(each -> !each.evidence().isEmpty())
        .extracting(Finding::member, Finding::severity)
        .containsOnly(tuple("node3", Severity.CRITICAL));
  }

  /** The member lags until TCP has recovered. See {@code links/README.md} for the truth. */
  @ParameterizedTest
  @CsvSource({
    "port-cut-healed, node1 network-partition; node1 follower-lagging; node2 member-down",
    "cut-healed, node1 network-partition; node1 follower-lagging",
    "host-cut-healed, node2 network-partition; node2 follower-lagging",
    "cut-beside-slow-disk, node3 disk-stall; node2 network-partition",
    "cut-beside-slow-disk-own, node3 disk-stall; node2 network-partition"
  })
  void blamesNoHealthyMemberWhenACutEnds(String name, String claims) throws IOException {
    assertThat(sidecarFindings(name))
        .filteredOn(
            each -> each.severity() != Severity.INFO && !each.member().equals(Finding.CLUSTER))
        .map(each -> each.member() + " " + each.cause().key())
        .containsOnly(claims.split("; "));
  }

  private static List<Finding> sidecarFindings(String link) throws IOException {
    List<Finding> all = new ArrayList<>();
    try (Replay replay = new Replay(Path.of("links", link + ".trace.xz"))) {
      for (Replay.Step step = replay.next(); step != null; step = replay.next()) {
        all.addAll(step.report().findings());
      }
    }
    return all;
  }

  /** See {@code links/README.md} for the truth. */
  @ParameterizedTest
  @CsvSource({
    "delay-own, node3 network-slow",
    "delay-peer, node3 network-slow",
    "loss-own, node3 network-loss",
    "loss-peer, node3 network-loss",
    "loss-heavy, node3 network-loss",
    "loss-heavy-own, node3 network-partition",
    "loss-mild, ''",
    "port-cut-healed-check, cluster peer-link-down",
    "one-link, node1 network-slow",
    "spikes, node1 network-slow",
    "full, node2 network-slow",
    "flaps, node1 network-loss",
    "cut-own, node2 network-partition",
    "route-blackhole, node3 network-partition",
    "route-unreachable, node3 network-partition",
    "interface-down, node2 network-partition"
  })
  void namesOnlyTheBadLink(String name, String finding) throws IOException {
    Path links = Path.of("links");
    JsonNode result = new ObjectMapper().readTree(replay(links, name, "json"));

    Generated.assertFile(links.resolve(name + ".out"), replay(links, name, "text"));
    assertThat(result.path("status").asText())
        .isIn(finding.isEmpty() ? List.of("ok") : List.of("warning", "critical"));
    assertThat(
            result
                .at("/watch/findings")
                .valueStream()
                .filter(each -> !each.path("severity").asText().equals("info"))
                .map(ReasonRecordingsTest::claim)
                .collect(Collectors.joining(", ")))
        .isEqualTo(finding);
  }

  /** See {@code ladder/README.md} for the truth. */
  @ParameterizedTest
  @CsvSource({
    "dns-works, '', ''",
    "dns-silent, m1 name-lookup, 192.0.2.2 m2.lab.test",
    "dns-silent-restart, m1 name-lookup, 192.0.2.2 m2.lab.test",
    "address-own, m3 address-mismatch, Use 192.0.2.3 again",
    "address-peer, m3 certificate, Compare its addresses",
    "certificate-peer, m3 certificate, includes 192.0.2.3",
    "usage-own, m2 certificate, both serverAuth and clientAuth",
    "hosts-own, m3 wrong-address, m3.lab.test to 192.0.2.13 in /etc/hosts",
    "hosts-peer, m3 wrong-address, m3.lab.test to 192.0.2.13 in /etc/hosts",
    "listen-own, m2 wrong-address, add http://192.0.2.2:2379 to --listen-client-urls",
    "starved, m3 member-down, why etcd is down",
    "new-connections-own, m1 not-reachable, nf_conntrack_max",
    "new-connections-peer, m1 not-reachable, conntrack",
    "peer-port-dropped, m3 network-partition, Allow TCP port 2380 of m3",
    "one-link-leader, m1 network-partition, between m1 and",
    "blackhole-own, m3 network-partition, blackhole route",
    "unplugged, m3 member-down, Start the node of m3",
    "backoff-leader, m3 network-partition, close its peer connections",
    "backoff-receiver, m3 follower-lagging, connections to it are stuck",
    "backoff-own, m3 network-partition, close its peer connections"
  })
  void namesTheStepThatFails(String name, String finding, String fix) throws IOException {
    Path ladder = Path.of("ladder");
    JsonNode result = new ObjectMapper().readTree(replay(ladder, name, "json"));

    Generated.assertFile(ladder.resolve(name + ".out"), replay(ladder, name, "text"));
    assertThat(
            result
                .at("/watch/findings")
                .valueStream()
                .filter(each -> !each.path("severity").asText().equals("info"))
                .map(ReasonRecordingsTest::claim)
                .collect(Collectors.joining(", ")))
        .isEqualTo(finding);
    assertThat(result.at("/watch/incidents").valueStream().map(ReasonRecordingsTest::claim))
        .allMatch(finding::equals);
    assertThat(String.join(" ", result.path("next").findValuesAsText("text"))).contains(fix);
  }

  @ParameterizedTest
  @CsvSource({"new-connections-own", "new-connections-peer"})
  void takesLoggedConnectionErrorsAsPartOfBlockedConnections(String name) throws IOException {
    JsonNode result = new ObjectMapper().readTree(replay(Path.of("ladder"), name, "json"));

    assertThat(result.at("/earlier/incidents").valueStream()).isEmpty();
  }

  /** See the cases in {@code stacks/guest} for the truth. */
  @ParameterizedTest
  @CsvSource({
    "healthy+crypt, ok,,",
    "snapshot, ok,,",
    "multipath, warning, storage-degraded,",
    "degraded, warning, storage-degraded,",
    "lvm-raid, warning, storage-degraded, lvs",
    "pool-low+crypt, critical, pool-full, lvextend -L +1g vg/pool",
    "pool-full+crypt, critical, disk-stall blocked-layer, lvextend -L +1g vg/pool",
    "pool-exit, critical,, lvextend -L +1g vg/pool",
    "slow-disk+crypt, warning, disk-slow slow-layer, mdadm /dev/md0 --fail /dev/vdc",
    "rebuild, warning, disk-slow slow-layer, /sys/block/md0/md/sync_speed_max",
    "suspended, critical, disk-stall blocked-layer, lvchange --refresh vg/etcd",
    "suspended-table, critical, disk-stall blocked-layer, dmsetup info",
    "swap-limit, critical, cpu-starved swap, etcd.service MemorySwapMax=0",
    "swap, critical, cpu-starved swap, swapoff -a",
    "memory, warning, memory-limit, etcd.service MemoryMax=infinity",
    "neighbor, warning, disk-slow disk, job-backup.service IOWriteBandwidthMax=/dev/nullb1",
    "cpu-weight, critical, cpu-starved cpu-wait, etcd.service CPUWeight=1000"
  })
  void namesTheLayerAndGivesItsFix(
      String name, String status, @Nullable String finding, @Nullable String fix)
      throws IOException {
    Path stacks = Path.of("stacks/recordings");
    JsonNode result = new ObjectMapper().readTree(replay(stacks, name, "json"));

    Generated.assertFile(stacks.resolve(name + ".out"), replay(stacks, name, "text"));
    assertThat(result.path("status").asText()).isEqualTo(status);
    if (finding != null) {
      assertThat(
              result.at("/watch/findings").valueStream().map(each -> claim(each).split(" ", 2)[1]))
          .contains(finding);
    }
    if (fix != null) {
      assertThat(
              result
                  .path("next")
                  .valueStream()
                  .map(step ->
                      step.path("command")
                          .valueStream()
                          .map(JsonNode::asText)
                          .collect(Collectors.joining(" "))))
          .anyMatch(command -> command.contains(fix));
    }
  }

  /** The iSCSI target under a real member was silent, in a VM. */
  @Test
  void namesTheNetworkStorageThatIsLost() throws IOException {
    Path kernel = Path.of("kernel");
    JsonNode result = new ObjectMapper().readTree(replay(kernel, "iscsi-lost", "json"));

    Generated.assertFile(kernel.resolve("iscsi-lost.out"), replay(kernel, "iscsi-lost", "text"));
    assertThat(result.path("status").asText()).isEqualTo("critical");
    assertThat(result.path("headline").asText()).contains("iqn.2027-01.test:etcd", "10.9.1.2");
  }

  /**
   * A real member ran on a loop device or iSCSI, and the steps for a file system brought it back.
   */
  @ParameterizedTest
  @CsvSource({
    "ext4-aborted, critical, umount /var/lib/etcd && e2fsck -p",
    "iscsi-back, critical, umount /var/lib/etcd && e2fsck -p",
    "xfs-shut-down, critical, umount /var/lib/etcd",
    "oom-kill, ok, systemctl restart kubelet"
  })
  void readsTheKernelsLogItself(String name, String fileSystem, String firstCommand)
      throws IOException {
    Path kernel = Path.of("kernel");
    JsonNode result = new ObjectMapper().readTree(replay(kernel, name, "json"));

    Generated.assertFile(kernel.resolve(name + ".out"), replay(kernel, name, "text"));
    assertThat(result.path("items").valueStream())
        .extracting(each -> each.path("topic").asText(), each -> each.path("status").textValue())
        .contains(tuple("kernel", "critical"), tuple("filesystem", fileSystem));
    assertThat(
            result.path("next").findValues("command").stream()
                .filter(each -> !each.isEmpty())
                .map(each ->
                    each.valueStream().map(JsonNode::asText).collect(Collectors.joining(" "))))
        .noneMatch(each -> each.contains("dmesg"))
        .first()
        .asString()
        .startsWith(firstCommand);
  }

  /** The leader's table or volume was filled by lab/kernel/record. */
  @ParameterizedTest
  @CsvSource({
    "conntrack-full, kernel-table, net.netfilter.nf_conntrack_max=524288",
    "disk-filling, disk-full, /var/lib/app/log"
  })
  void namesWhatIsFull(String name, String cause, String fix) throws IOException {
    Path kernel = Path.of("kernel");
    JsonNode result = new ObjectMapper().readTree(replay(kernel, name, "json"));

    Generated.assertFile(kernel.resolve(name + ".out"), replay(kernel, name, "text"));
    assertThat(result.at("/watch/findings").valueStream())
        .filteredOn(each -> each.path("severity").asText().equals("critical"))
        .extracting(each -> each.path("cause").asText())
        .containsExactly(cause);
    assertThat(result.at("/next/0").toString()).contains(fix);
  }

  private static String claim(JsonNode finding) {
    return Stream.of("/member", "/cause", "/reason/kind")
        .map(key -> finding.at(key).asText())
        .collect(Collectors.joining(" "))
        .strip();
  }

  private static String replay(Path directory, String name, String format) {
    return replay("check", directory, name, format);
  }

  private static String replay(String command, Path directory, String name, String format) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    PrintStream out = new PrintStream(bytes, true, UTF_8);
    String[] words = {
      command, "--replay=" + directory.resolve(name + ".trace.xz"), "--format=" + format
    };
    Main.run(words, out, new PrintStream(OutputStream.nullOutputStream(), true, UTF_8));
    return bytes.toString(UTF_8);
  }
}
