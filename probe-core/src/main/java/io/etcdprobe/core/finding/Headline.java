package io.etcdprobe.core.finding;

import io.etcdprobe.core.common.limit.Ranked;
import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.common.stall.StallReason;
import io.etcdprobe.core.common.stall.WaitReason;
import io.etcdprobe.core.common.text.Plural;
import io.etcdprobe.core.common.text.WordList;
import io.etcdprobe.core.timeline.Harm;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The summary in the first line of a cluster report. It follows the status, such as CRITICAL, and
 * names the member and the reason.
 *
 * @param title a few words without a period, such as {@code m1: disk stalls} or {@code All 3
 *     members are healthy}
 * @param finding the finding that the title names; empty if there is nothing to act on
 */
public record Headline(String title, Optional<Finding> finding) {
  /** The words for a disk that is slow after a client has saved a snapshot. */
  public static final String BACKUP = "disk slowed by a backup";

  /** The cause if a disk refuses all writes, which need not be because of an error. */
  public static final String READ_ONLY = "disk is read-only";

  /** The cause if a member's whole node stood still, and then went on. */
  public static final String FROZEN = "its node was frozen";

  /** The cause if a member's host acknowledges nothing. From outside, the three look the same. */
  public static final String SILENT = "off, frozen or cut off";

  /** Returns the headline of a report, with its main cause. */
  public static Headline of(WatchReport report) {
    return of(report, 1, Headline::title);
  }

  /**
   * Returns the headline of a report. An outage comes first, and then the causes with their
   * members.
   *
   * @param causes the most causes to name. If it is more than 1, the others are counted
   * @param titles describes a cause that only one member has
   */
  public static Headline of(WatchReport report, int causes, Function<Finding, String> titles) {
    Optional<Finding> lead = report.lead();
    if (lead.isEmpty()) {
      return new Headline(
          report.status() == Status.UNKNOWN ? whyUnknown(report) : healthy(report) + caveat(report),
          lead);
    }
    Optional<Finding> outage = worstOutage(report);
    List<Finding> problems =
        report.findings().stream()
            .filter(each -> each.severity() != Severity.INFO)
            .filter(each -> outage.isEmpty() || !each.cause().ofOutage())
            .filter(each -> report.findings().stream().noneMatch(other -> hasReached(other, each)))
            .toList();
    List<List<Finding>> groups = byCause(oncePerReason(problems));
    Stream<String> named =
        groups.stream()
            .limit(causes)
            .map(same ->
                same.size() == 1
                    ? titles.apply(same.getFirst())
                        + unreached(same.getFirst(), report)
                        + guessed(same.getFirst(), report)
                    : shared(same));
    return new Headline(
        Stream.concat(outage.stream().map(each -> outage(each, report)), named)
                .collect(Collectors.joining(". "))
            + (causes > 1 && groups.size() > causes
                ? " (and " + (groups.size() - causes) + " more)"
                : ""),
        lead);
  }

  /** Names the members that have one cause. Those whose processes ended alike stay together. */
  private static String shared(List<Finding> same) {
    Function<Finding, String> why =
        each -> ProcessExit.of(each).map(ProcessExit::text).orElse(each.cause().text());
    return same.stream()
        .collect(Collectors.groupingBy(why, LinkedHashMap::new, Collectors.toList()))
        .entrySet()
        .stream()
        .map(each -> members(each.getValue()) + ": " + each.getKey())
        .collect(Collectors.joining(". "));
  }

  /** Returns the end of a title that names the members that an isolated member misses, or "". */
  private static String unreached(Finding finding, WatchReport report) {
    List<String> names =
        report.members().stream()
            .filter(each -> !each.reachable() && !each.name().equals(finding.member()))
            .map(MemberReport::name)
            .sorted()
            .toList();
    return !missesQuorum(finding) || names.isEmpty()
        ? ""
        : ": " + WordList.of(names) + (names.size() == 1 ? " is" : " are") + " not reachable";
  }

  /**
   * Returns the end of a title that says that the member's own sidecar was not heard, or "". From
   * outside, a CPU limit can look like a slow disk or a lossy link.
   */
  private static String guessed(Finding finding, WatchReport report) {
    boolean unheard =
        report.findings().stream()
            .filter(each -> each.cause() == Cause.VIEW_MISSING)
            .filter(each -> !each.member().equals(Finding.CLUSTER))
            .anyMatch(each -> each.member().equals(finding.member()));
    Cause cause = finding.cause();
    return unheard
            && finding.reason() == null
            && cause != Cause.UNRESPONSIVE
            && (cause.stalls() || cause.ofLink())
        ? " (a guess from outside)"
        : "";
  }

  /** Returns whether a member reaches no quorum, and its own link is not known to be the reason. */
  private static boolean missesQuorum(Finding finding) {
    return finding.isolated() && !Measure.CARRIER_LOSSES.isIn(finding.evidence());
  }

  /** Keeps the first of a member's findings with one reason, such as an I/O limit. */
  private static List<Finding> oncePerReason(List<Finding> findings) {
    Set<Map.Entry<String, WaitReason>> named = new HashSet<>();
    List<Finding> kept = new ArrayList<>();
    for (Finding each : findings) {
      if (each.reason() == null || named.add(Map.entry(each.member(), each.reason().kind()))) {
        kept.add(each);
      }
    }
    return kept;
  }

  /**
   * Returns whether a stall's reason is the limit that another finding warns of, so that its title
   * says both.
   */
  private static boolean hasReached(Finding stall, Finding risk) {
    WaitReason reason = stall.reason() == null ? null : stall.reason().kind();
    return stall.member().equals(risk.member())
        && stall.severity().atLeast(risk.severity())
        && ((risk.cause() == Cause.POOL_FULL
                && risk.severity() == Severity.CRITICAL
                && reason == WaitReason.BLOCKED_LAYER)
            || (risk.cause() == Cause.MEMORY_LIMIT && reason == WaitReason.MEMORY_LIMIT));
  }

  private static String outage(Finding finding, WatchReport report) {
    Harm.Kind harm = finding.harm().orElseThrow();
    long up = Math.round(Measure.MEMBERS_RESPONDING.of(finding.evidence()));
    int size = report.cluster().size();
    // A member that is cut off or stuck is up, but does not count.
    String state = report.respondingCount() > up ? "working" : "up";
    return harm == Harm.Kind.NO_QUORUM && size > 0
        ? "No quorum: %d of %s %s %s"
            .formatted(up, Plural.of(size, "member"), up == 1 ? "is" : "are", state)
        : harm.title();
  }

  /** Groups findings by cause, and keeps their order. */
  public static List<List<Finding>> byCause(List<Finding> findings) {
    return List.copyOf(
        findings.stream()
            .collect(Collectors.groupingBy(Finding::cause, LinkedHashMap::new, Collectors.toList()))
            .values());
  }

  /** Lists the members of findings, such as {@code m1, m2}. The cluster is listed only alone. */
  public static String members(List<Finding> findings) {
    return findings.stream()
        .map(Finding::member)
        .filter(name -> findings.size() == 1 || !name.equals(Finding.CLUSTER))
        .sorted()
        .collect(Collectors.joining(", "));
  }

  /**
   * Returns the title of a finding, such as {@code m1: disk stalls}. The title of a finding about
   * the whole cluster names no member, such as {@code No leader}.
   */
  public static String title(Finding finding) {
    if (finding.member().equals(Finding.CLUSTER)) {
      return capitalized(
          finding.cause() == Cause.MAINTENANCE ? detailed(finding) : finding.cause().text());
    }
    if (missesQuorum(finding)) {
      return "No quorum as seen from " + finding.member();
    }
    StallReason reason = finding.reason();
    if (reason != null && reason.kind() != WaitReason.DISK) {
      return finding.member() + ": " + why(finding.cause(), reason);
    }
    if (finding.cause() == Cause.UNRESPONSIVE
        && !Measure.NODE_FROZEN_SECONDS.isIn(finding.evidence())) {
      boolean silent =
          Measure.SILENT_SECONDS.isIn(finding.evidence())
              || Measure.PEER_SILENT_SECONDS.isIn(finding.evidence());
      return finding.member() + (silent ? " is not responding" : " responds slowly");
    }
    return finding.member() + ": " + detailed(finding);
  }

  /** Describes a finding's cause as precisely as its evidence allows. */
  public static String detailed(Finding finding) {
    Cause cause = finding.cause();
    List<Evidence> evidence = finding.evidence();
    if (Measure.NODE_FROZEN_SECONDS.isIn(evidence)) {
      return FROZEN;
    }
    Optional<ProcessExit> exit = ProcessExit.of(finding);
    if (exit.isPresent()) {
      return exit.get().text();
    }
    if (Measure.SWAPPED_BYTES.isIn(evidence)) {
      return "etcd is in swap";
    }
    if (cause == Cause.CPU_STARVED && Measure.MEMORY_PRESSURE_RATIO.isIn(evidence)) {
      return "short of memory";
    }
    if (cause == Cause.DISK_FULL) {
      return noRoom(finding);
    }
    if (Measure.TABLE_FULL.isIn(evidence)) {
      return Measure.CONNTRACK_FULL.isIn(evidence) ? "conntrack table full" : "kernel table full";
    }
    if (cause == Cause.MAINTENANCE) {
      return maintenance(evidence);
    }
    if (Measure.BACKOFF_SECONDS.isIn(evidence)) {
      return "the network is back, but TCP waits to retransmit";
    }
    if (Measure.PEER_UNANSWERED_DIALS.isIn(evidence)) {
      return "new connections are blocked";
    }
    if (Measure.CARRIER_LOSSES.isIn(evidence)) {
      return "network link went down";
    }
    if (Measure.INTERFACE_BYTES_PER_SECOND.isIn(evidence)) {
      return "network link probably full";
    }
    if (Measure.ONE_LINK.isIn(evidence)) {
      return cause == Cause.NETWORK_PARTITION
          ? "cut off from the leader"
          : cause.text() + " on one link";
    }
    if (Measure.HOST_SILENT.isIn(evidence)) {
      return SILENT;
    }
    return cause.text() + (finding.isolated() ? ", or they are down" : "");
  }

  private static String noRoom(Finding finding) {
    if (Measure.READ_ONLY.isIn(finding.evidence())) {
      return READ_ONLY;
    }
    if (Measure.SECONDS_UNTIL_FULL.isIn(finding.evidence())) {
      return "disk filling up";
    }
    boolean measured =
        Measure.VOLUME_FREE_BYTES.isIn(finding.evidence())
            || Measure.VOLUME_FREE_INODES.isIn(finding.evidence());
    return measured && finding.severity() != Severity.CRITICAL
        ? "disk nearly full"
        : Cause.DISK_FULL.text();
  }

  private static String maintenance(List<Evidence> evidence) {
    if (Measure.DB_BYTES.isIn(evidence)) {
      return BACKUP;
    }
    if (Measure.TERM_BEFORE.isIn(evidence)) {
      return "data was replaced";
    }
    if (Stream.of(
            Measure.SNAPSHOTS_SENT_TO, Measure.SNAPSHOTS_TAKEN_FROM, Measure.SNAPSHOTS_APPLIED)
        .anyMatch(each -> each.isIn(evidence))) {
      return "snapshot transfer";
    }
    return Measure.COMPACTION_SECONDS.isIn(evidence) ? "long compaction" : Cause.MAINTENANCE.text();
  }

  /** Describes a cause by its measured reason, if that says more. */
  public static String why(Cause cause, @Nullable StallReason reason) {
    if (reason == null || reason.kind() == WaitReason.DISK) {
      return cause.text();
    }
    return (reason.kind().ofDisk() ? cause.text() + " because " : "") + reason.text("etcd");
  }

  /** Returns the finding of the outage that the title begins with, if there is one. */
  public static Optional<Finding> worstOutage(WatchReport report) {
    return report.findings().stream()
        .filter(each -> each.harm().filter(Harm.Kind::outage).isPresent())
        .max(Ranked.by(each -> each.harm().orElseThrow()));
  }

  private static String whyUnknown(WatchReport report) {
    if (report.doubts().isEmpty()) {
      return "No member is responding";
    }
    Doubt doubt = report.doubts().getFirst();
    String member = doubt.member();
    return switch (doubt.kind()) {
      case PROXY -> "The endpoint is a proxy, which hides the members";
      case TUNNEL ->
          "Responses from " + member + " are late or missing, possibly because of the port-forward";
      case PROBE_STARVED -> "Requests are slow, possibly because etcd-probe is short of CPU";
      case NO_RESPONSE ->
          report.respondingCount() == 0 ? "No member is responding" : member + " is not responding";
      case TESTS_FAIL -> failedTests(report.of(member));
      case TESTS_SLOW -> "Requests through " + member + " are slow (cause unknown)";
      case UNCONFIRMED -> title(Objects.requireNonNull(doubt.suspected())) + " (not confirmed yet)";
      case NOT_STARTED -> member + " was added and has not started yet";
      case WAITING ->
          report.of(member).respondingCount() > 0
              ? member + " has not completed all test requests yet"
              : member + " has neither responded nor timed out yet";
      case GROWING -> member + ": the database grows fast (not confirmed yet)";
      case TOO_EARLY -> "Too little was measured for a verdict";
    };
  }

  private static String failedTests(WatchReport report) {
    for (MemberReport member : report.members()) {
      for (String source : List.of("put", "linearizable-read")) {
        String error = member.errors().get(source);
        if (error != null) {
          return "Test %s through %s fail (%s)"
              .formatted(source.equals("put") ? "writes" : "reads", member.name(), error);
        }
      }
    }
    return "No test request has succeeded";
  }

  private static String healthy(WatchReport report) {
    List<MemberReport> responding =
        report.members().stream().filter(MemberReport::reachable).toList();
    int members = Math.max(report.known(), report.cluster().size() + report.cluster().learners());
    if (responding.size() == members && members > 1) {
      return members == 2 ? "Both members are healthy" : "All " + members + " members are healthy";
    }
    String healthy =
        responding.size() == 1
            ? responding.getFirst().name() + " is healthy"
            : responding.size() + " members are healthy";
    int others = members - responding.size();
    return others == 0 ? healthy : healthy + " (" + others + " more not checked)";
  }

  /** Returns the clause that follows a healthy verdict if no member may fail, or else "". */
  public static String caveat(WatchReport report) {
    return report.cluster().toleratesNoFailure() ? ", but the cluster tolerates no failure" : "";
  }

  /** Returns the text with a capital first letter. */
  private static String capitalized(String text) {
    return Character.toUpperCase(text.charAt(0)) + text.substring(1);
  }
}
