package io.etcdprobe.lab.path;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Describes a fault on a network path between members, and the expected finding. The sidecar that
 * runs next to the leader must report this finding.
 *
 * <p>Rules, commands and expected texts can contain placeholders. {@code LEADER} stands for the
 * leader, and {@code ONE} and {@code TWO} stand for the two followers.
 */
final class PeerScenario {

  /**
   * Says which member a finding is about. {@code ONE} and {@code TWO} are the two followers, and
   * {@code CLUSTER} is the whole cluster.
   */
  enum Role {
    LEADER,
    ONE,
    TWO,
    CLUSTER
  }

  /** A finding that is allowed but not required. */
  record AllowedFinding(Role role, String cause) {}

  final String name;
  final List<String> rules = new ArrayList<>();
  final List<String> before = new ArrayList<>();
  final List<AllowedFinding> may = new ArrayList<>();
  Role blamed = Role.ONE;
  Set<String> causes = Set.of();
  String text = "";
  Duration within = Duration.ZERO;
  Duration lasts = Duration.ofSeconds(25);
  boolean slowsDisk;
  boolean replaces;

  private PeerScenario(String name) {
    this.name = name;
  }

  static PeerScenario of(String name) {
    return new PeerScenario(name);
  }

  /** Adds an nftables rule for the packets that the router forwards. */
  PeerScenario rule(String rule) {
    rules.add(rule);
    return this;
  }

  /** Adds a shell command that runs on the router before the fault starts. */
  PeerScenario router(String line) {
    before.add(line);
    return this;
  }

  PeerScenario expect(Role role, int seconds, String reason, String... names) {
    blamed = role;
    within = Duration.ofSeconds(seconds);
    text = reason;
    causes = Set.of(names);
    return this;
  }

  PeerScenario may(Role role, String... names) {
    for (String cause : names) {
      may.add(new AllowedFinding(role, cause));
    }
    return this;
  }

  PeerScenario lasts(int seconds) {
    lasts = Duration.ofSeconds(seconds);
    return this;
  }

  /** Delays each fdatasync of the first follower by 300ms. */
  PeerScenario slowsDisk() {
    slowsDisk = true;
    return this;
  }

  /** Replaces the first follower with a new member that has an empty disk. */
  PeerScenario replaces() {
    replaces = true;
    return this;
  }

  private static final String BETWEEN = "ip saddr { LEADER, ONE } ip daddr { LEADER, ONE } ";
  private static final String LARGE = "meta length > 1400 drop";

  /**
   * The causes that the sidecar may report after an election. A scenario accepts findings with
   * these causes if its fault can trigger an election.
   */
  private static final String[] ELECTIONS = {
    "leader-flapping", "no-leader", "overload", "requests-fail"
  };

  static List<PeerScenario> all() {
    return List.of(
        of("healthy"),
        of("large packets to one follower vanish")
            .rule("ip saddr LEADER ip daddr ONE " + LARGE)
            .expect(Role.ONE, 10, "packets from LEADER to ONE are lost", "network-mtu")
            .may(Role.CLUSTER, ELECTIONS),
        of("large packets to both followers vanish")
            .rule("ip saddr LEADER " + LARGE)
            .expect(Role.LEADER, 10, "to ONE and TWO are lost", "network-mtu")
            .may(Role.CLUSTER, ELECTIONS)
            .may(Role.LEADER, "raft-stuck", "overload", "requests-fail"),
        of("one follower is cut off from the leader")
            .rule(BETWEEN + "drop")
            .expect(Role.ONE, 5, "gets nothing back from ONE", "network-partition")
            .may(Role.CLUSTER, ELECTIONS),
        of("the path to one follower loses a twentieth")
            .rule(BETWEEN + "numgen random mod 100 < 5 drop")
            .expect(Role.ONE, 30, "were lost", "network-loss")
            .may(Role.ONE, "network-slow")
            .may(Role.CLUSTER, ELECTIONS)
            .lasts(40),
        of("new connections to one follower get no answer")
            .rule(BETWEEN + "tcp flags & (syn | ack) == syn drop")
            .expect(Role.ONE, 40, "to ONE time out while open ones work", "network-loss")
            .may(Role.ONE, "not-reachable")
            .lasts(45),
        of("the disk of one follower is slow")
            .slowsDisk()
            .expect(Role.ONE, 40, "", "disk-slow", "disk-stall")
            .may(Role.ONE, "disk-slow", "disk-stall", "follower-lagging")
            .lasts(45),
        of("a snapshot goes to one follower over a slow link")
            .replaces()
            .router("tc qdisc add dev toONE root tbf rate 100mbit burst 64k latency 400ms")
            .expect(Role.LEADER, 60, "it is sending a snapshot to", "maintenance")
            .may(
                Role.ONE,
                "network-slow",
                "maintenance",
                "not-started",
                "not-serving",
                "not-reachable",
                "member-down",
                "follower-lagging")
            .may(Role.LEADER, "maintenance", "network-slow")
            .may(Role.CLUSTER, "maintenance", "network-slow")
            .lasts(60));
  }

  @Override
  public String toString() {
    return name;
  }
}
