package io.etcdprobe.export;

import io.etcdprobe.core.availability.ClusterAvailability;
import io.etcdprobe.core.availability.MemberAvailability;
import io.etcdprobe.core.availability.ServingState;
import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.common.stall.StallReason;
import io.etcdprobe.core.common.stall.WaitDetail;
import io.etcdprobe.core.common.stall.WaitReason;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.common.timing.ElectionTiming;
import io.etcdprobe.core.common.timing.MemberTiming;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Contributor;
import io.etcdprobe.core.finding.Evidence;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Impact;
import io.etcdprobe.core.finding.LoadSource;
import io.etcdprobe.core.finding.MemberReport;
import io.etcdprobe.core.finding.Protection;
import io.etcdprobe.core.finding.ProtectionEvent;
import io.etcdprobe.core.finding.Remedies;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.finding.UnwatchedMember;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.testing.RecordBuilder;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Provides watch reports for tests. */
public final class WatchReports {

  public static final Instant NOW = Instant.parse("2026-01-02T03:04:05.678Z");

  private static final long MILLI = 1_000_000;
  private static final long GIB = 1L << 30;

  private WatchReports() {}

  /** Returns a report on three healthy members. */
  public static WatchReport healthy() {
    return report(
        "m1", List.of(member("m1", "leader"), member("m2", "follower"), member("m3")), List.of());
  }

  /**
   * Returns a report in which one member's disk stalls, another member does not respond, and a
   * database is near its quota.
   */
  public static WatchReport troubled() {
    return report(
        "m2", List.of(stalling(), down(), member("m1")), List.of(stalls(), memberDown(), quota()));
  }

  /** Returns a report in which only two of four members are monitored. */
  public static WatchReport partly() {
    WatchReport watched =
        report("m1", List.of(member("m1", "leader"), member("m2", "follower")), List.of());
    List<UnwatchedMember> unwatched =
        List.of(
            new UnwatchedMember(
                "m3",
                "a8266ecf031671f3",
                false,
                UnwatchedMember.Kind.NO_ADDRESS,
                "unix://m3:2379: a Unix socket cannot be used from here"),
            new UnwatchedMember(
                "10.0.0.4:2380",
                "91bc3c398fb3c146",
                false,
                UnwatchedMember.Kind.NEVER_STARTED,
                "it was added and has never been started"));
    return RecordBuilder.from(watched)
        .with(
            "cluster",
            RecordBuilder.from(watched.cluster()).with("size", 4).with("quorum", 3).build())
        .with("unwatched", unwatched)
        .build();
  }

  /** Returns a report with no known leader and no data about the members. */
  public static WatchReport blind() {
    MemberReport unknown =
        new MemberReport(
            "https://10.0.0.1:2379",
            "",
            "https://10.0.0.1:2379",
            "unknown",
            false,
            "",
            0,
            0,
            0,
            Map.of(),
            Map.of(
                "status", "10.0.0.1:2379: certificate signed by an authority that is not trusted"),
            null,
            null,
            null);
    return RecordBuilder.from(WatchReport.unknown(NOW)).with("members", List.of(unknown)).build();
  }

  /** Returns a report with malicious names and texts, and with NaN and infinite values. */
  public static WatchReport hostile() {
    List<MemberReport> members = new ArrayList<>();
    List<UnwatchedMember> unwatched = new ArrayList<>();
    List<Finding> findings = new ArrayList<>();
    for (String evil :
        List.of(
            "\u001b[2J\u001b[31m",
            "a\r\nb\u0000\u0007\t",
            "\"quoted\\\"",
            "half \ud83d",
            "\udc00 other half",
            "\u009b31mC1\u0085",
            "left\u202eright\u2066\u200b\u2028\u2029\ufeff",
            "名前が長いメンバーの名前が長いメンバーの名前が長いメンバー",
            "e\u0301\u0301\u0301\u0301 \ud83d\ude00\ud83d\ude00",
            "x".repeat(300))) {
      members.add(
          new MemberReport(
              evil,
              evil,
              evil,
              evil,
              members.size() % 2 == 0,
              evil,
              Long.MAX_VALUE,
              Long.MAX_VALUE,
              1,
              Map.of("put", Long.MAX_VALUE, evil, 0L),
              Map.of("status", evil, evil, evil),
              evil,
              null,
              null));
      unwatched.add(
          new UnwatchedMember(
              evil,
              evil,
              unwatched.size() % 2 == 0,
              UnwatchedMember.Kind.values()[
                  unwatched.size() % UnwatchedMember.Kind.values().length],
              evil));
      findings.add(
          new Finding(
              evil,
              List.copyOf(Cause.watched()).get(findings.size() % Cause.watched().size()),
              Severity.values()[findings.size() % 3],
              NOW.plusSeconds(findings.size() - 3),
              evil,
              new Impact(
                  Impact.Effect.MEMBER_DELAYS,
                  30_000_000,
                  Impact.LocalApiServer.NONE,
                  false,
                  7_000_000_000L),
              List.of(
                  new Evidence(evil, Double.NaN, evil),
                  new Evidence(evil, 1, "again"),
                  new Evidence("infinite", Double.NEGATIVE_INFINITY, evil),
                  new Evidence("large", 1e300, evil)),
              List.of(new Step(evil, List.of(evil))),
              null,
              new StallReason(
                  WaitReason.values()[findings.size()],
                  new WaitDetail(evil, evil, evil),
                  0,
                  Map.of(WaitReason.DISK, Long.MAX_VALUE)),
              LoadSource.of(
                  List.of(
                      new Contributor(
                          Contributor.Use.values()[
                              findings.size() % Contributor.Use.values().length],
                          evil,
                          null,
                          evil,
                          evil,
                          evil,
                          1e300,
                          null,
                          null,
                          null)))));
    }
    return new WatchReport(
            NOW,
            Status.CRITICAL,
            new WatchReport.Cluster(
                "\u001b]0;",
                Long.MAX_VALUE,
                "\u001b[2J\u001b[31m",
                Integer.MAX_VALUE,
                Integer.MAX_VALUE,
                Integer.MAX_VALUE,
                Long.MAX_VALUE),
            members,
            unwatched,
            findings,
            null,
            null)
        .withProtection(protection(members.stream().map(MemberReport::name).toList()));
  }

  /**
   * Returns a state in which {@code --protect} is suspended. The reason is that it transferred the
   * leadership 30s ago, and the transfer did not help.
   *
   * @param names the members that recently had a problem and should not lead yet. The first member
   *     in the list is the previous leader. The new leader is m1.
   */
  public static Protection protection(List<String> names) {
    String member = names.getFirst();
    return new Protection(
        Protection.Mode.ON,
        11,
        NOW.plusSeconds(570),
        names,
        Map.of("moving", 1L, "moved", 1L, "did-not-help", 1L),
        List.of(
            event(ProtectionEvent.Kind.MOVED, member, null),
            event(ProtectionEvent.Kind.DID_NOT_HELP, member, 790 * MILLI)));
  }

  /**
   * Returns an event of the {@code --protect} option that happened 30s ago. The event is about a
   * leadership transfer from the given member to m1.
   */
  public static ProtectionEvent event(
      ProtectionEvent.Kind kind, String member, @Nullable Long writeAfterNanos) {
    return new ProtectionEvent(
        NOW.minusSeconds(30),
        kind.ordinal() + 1,
        kind,
        ProtectionEvent.Reason.DISK,
        member,
        "m1",
        "Writes are slow, and so is the disk of " + member + ".",
        819 * MILLI,
        writeAfterNanos);
  }

  /** Returns a healthy follower with the given name. */
  public static MemberReport member(String name) {
    return member(name, "follower");
  }

  /** Returns a healthy member with the given name and role. */
  public static MemberReport member(String name, String role) {
    return new MemberReport(
        name,
        "8e9e05c5216469" + Integer.toHexString(name.hashCode()),
        "https://" + name + ".example:2379",
        role,
        true,
        "3.5.17",
        7,
        220_000_000,
        2 * GIB,
        Map.of(
            "put", 3_210_000L,
            "linearizable-read", 1_400_000L,
            "serializable-read", 420_000L,
            "status", 390_000L,
            "fsync-p99", 4 * MILLI),
        Map.of(),
        null,
        MemberTiming.configured(ElectionTiming.DEFAULT),
        null);
  }

  /**
   * Returns a report on two members whose election timing is unknown. The first member's disk
   * latency is also unknown.
   */
  public static WatchReport unseen() {
    return report("m1", List.of(unseen("m1", false), unseen("m2", true)), List.of());
  }

  private static MemberReport unseen(String name, boolean disk) {
    String reason = "this port serves only gRPC";
    return RecordBuilder.from(member(name, name.equals("m1") ? "leader" : "follower"))
        .with("quotaBytes", 0)
        .with("latency", Map.of("put", 3_210_000L))
        .with("errors", disk ? Map.of() : Map.of("metrics", reason, MemberReport.DISK, reason))
        .with("timing", MemberTiming.ASSUMED)
        .build();
  }

  private static MemberReport stalling() {
    return RecordBuilder.from(member("m2", "leader"))
        .with("version", "3.4.23")
        .with("dbBytes", 1_900_000_000)
        .with(
            "latency",
            Map.of(
                "put", 2_130_000_000L,
                "linearizable-read", 12 * MILLI,
                "serializable-read", 500_000L,
                "status", 600_000L,
                "fsync-p99", 1_020 * MILLI))
        .with("errors", Map.of("metrics", "https://m2.example:2379/metrics: timed out after 1s"))
        .with("note", "stalled twice in the last minute")
        .with("timing", null)
        .build();
  }

  /** Returns m3, which does not respond. */
  public static MemberReport down() {
    return new MemberReport(
        "m3",
        "8e9e05c5216469" + Integer.toHexString("m3".hashCode()),
        "https://m3.example:2379",
        "unknown",
        false,
        "3.5.17",
        0,
        0,
        0,
        Map.of(),
        Map.of(
            "status", "m3.example:2379: connection refused",
            "metrics", "m3.example:2379: connection refused"),
        null,
        null,
        null);
  }

  /** Returns a critical finding that the leader's disk stalls. */
  public static Finding stalls() {
    return new Finding(
        "m2",
        Cause.DISK_STALL,
        Severity.CRITICAL,
        NOW.minusSeconds(42),
        "fsync took 1.02s on the leader, long enough to trigger an election (900ms)",
        List.of(
            new Evidence("slowest_fsync_seconds", 1.02, "etcd_disk_wal_fsync_duration_seconds"),
            new Evidence("limit_seconds", 0.9, "timing")),
        List.of(
            Step.run(
                "On m2, find what else uses the disk (needs sysstat)", "sudo pidstat -d 1 5")));
  }

  /** Returns a report in which m2 stalls because of the I/O limit in a cgroup directory. */
  public static WatchReport limited(String cgroup) {
    StallReason reason =
        new StallReason(
            WaitReason.IO_LIMIT,
            new WaitDetail(cgroup + "/io.max", "10 writes/s", "8:0 wiops=max"),
            5000 * MILLI,
            Map.of(
                WaitReason.IO_LIMIT, 4500 * MILLI,
                WaitReason.DISK, 240 * MILLI,
                WaitReason.CPU_WAIT, 10 * MILLI));
    Finding finding =
        stalls().withReason(Cause.DISK_STALL, reason).withAdvice(Remedies.of("m2", reason));
    return report("m2", List.of(member("m1"), stalling(), member("m3")), List.of(finding));
  }

  /** Returns a critical finding that m3 is down. */
  public static Finding memberDown() {
    return new Finding(
        "m3",
        Cause.MEMBER_DOWN,
        Severity.CRITICAL,
        NOW.minusSeconds(3725),
        "nothing listens on m3.example:2379; 2 of 3 members are left, one more loss ends the"
            + " quorum",
        List.of(new Evidence("members_left", 2, "Maintenance.Status")),
        List.of(Step.of("start etcd on m3 or find out why it stopped: journalctl -u etcd")));
  }

  private static Finding quota() {
    return new Finding(
        "m2",
        Cause.QUOTA,
        Severity.WARNING,
        NOW.minusSeconds(3 * 86_400 + 7200),
        "the database is 1.9 GB, 88.5% of its quota of 2.1 GB",
        List.of(new Evidence("quota_ratio", 0.885, "Maintenance.Status")),
        List.of(Step.of("compact and defragment, or raise --quota-backend-bytes")));
  }

  /** Returns a report on a three-member cluster with one leader change, dated {@code NOW}. */
  public static WatchReport report(
      String leader, List<MemberReport> members, List<Finding> findings) {
    return report(NOW, leader, 1, members, findings);
  }

  /**
   * Returns a report on a three-member cluster with the given time and number of leader changes.
   */
  public static WatchReport report(
      Instant time,
      String leader,
      long leaderChanges,
      List<MemberReport> members,
      List<Finding> findings) {
    return new WatchReport(
        time,
        Finding.worst(findings),
        new WatchReport.Cluster("cdf818194e3a8c32", 7, leader, 3, 0, 2, leaderChanges),
        members,
        List.of(),
        findings,
        null,
        availability(leader, members));
  }

  private static ClusterAvailability availability(String leader, List<MemberReport> members) {
    return RecordBuilder.of(ClusterAvailability.class)
        .with("members", members.stream().map(member -> available(member, leader)).toList())
        .with("alarmsSeen", true)
        .build();
  }

  private static MemberAvailability available(MemberReport member, String leader) {
    return RecordBuilder.of(MemberAvailability.class)
        .with("name", member.name())
        .with("id", member.id())
        .with("urls", List.of(member.endpoint()))
        .with("leader", member.name().equals(leader))
        .with(
            "service",
            member.reachable()
                ? new MemberAvailability.Service(ServingState.SERVING, NOW, null)
                : new MemberAvailability.Service(ServingState.DOWN, null, null))
        .with("links", new MemberAvailability.Links(2, 2, List.of(), NOW))
        .with("version", member.version())
        .with("dbInUseBytes", member.dbBytes())
        .build();
  }

  /** Returns the headline of a critical finding of m1. */
  public static String headline(Cause cause) {
    return switch (cause) {
      case UNRESPONSIVE -> "m1 responds slowly";
      case NO_LEADER -> "No leader";
      case WRITES_STALLED -> "Writes stalled";
      case ALARM -> "Writes refused. m1: " + cause.text();
      default -> "m1: " + cause.text();
    };
  }
}
