package io.etcdprobe.lab.trace;

import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.OngoingIncident;
import io.etcdprobe.core.incident.Incident;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What all outputs must say about an incident. It has its own list of words, so that a mistake in
 * the code that writes a headline cannot also change what is expected.
 */
record Told(Status status, String member, @Nullable Cause cause, Instant start) {

  /** Matches the members at the start of a phrase, such as "m1, m2: " or "m1 is not responding". */
  private static final Pattern BLAME =
      Pattern.compile(
          "(?:^|[.;] )(?!No quorum: )(?:((?:[^ ,]+, )*[^ ,]+)(?:: |(?= is not responding| responds"
              + " slowly))|(?=No quorum as seen from ([^ .:,]+)))");

  /** Matches the other way to say that members are down. */
  private static final Pattern MISSING = Pattern.compile("^No quorum[^(]*\\((.*) missing\\)");

  Told {
    start = start.truncatedTo(ChronoUnit.SECONDS);
  }

  static Told of(OngoingIncident incident) {
    return new Told(incident.status(), incident.member(), incident.cause(), incident.since());
  }

  static Told of(Incident incident) {
    return new Told(incident.status(), incident.member(), incident.cause(), incident.time().from());
  }

  /** Returns the leading incident, if it goes on. */
  static Optional<Told> first(Stream<Incident> incidents) {
    return incidents.min(Incident.ORDER).filter(Incident::ongoing).map(Told::of);
  }

  /** Returns whether a line begins with the status, and then names the member and the cause. */
  boolean leads(String line) {
    String[] parts = line.split(" +", 2);
    return parts.length == 2 && parts[0].equalsIgnoreCase(status.name()) && isNamedBy(parts[1]);
  }

  /**
   * Returns whether the first phrase that names a cause has this member and this cause. Only the
   * harm, such as "No quorum", may come before it.
   */
  boolean isNamedBy(String headline) {
    Matcher blame = BLAME.matcher(headline);
    boolean found = blame.find();
    String before = found ? headline.substring(0, blame.start()) : headline;
    boolean ofCluster = member.equals(Finding.CLUSTER);
    if (ofCluster && Stream.of(before.split("[.;] ")).anyMatch(this::beginsWithCause)) {
      return true;
    }
    if (!found) {
      Matcher missing = MISSING.matcher(headline);
      return missing.find()
          ? cause == Cause.MEMBER_DOWN
              && List.of(missing.group(1).split(", | and ")).contains(member)
          : cause == null && ofCluster && headline.endsWith("cause unknown");
    }
    String members = blame.group(1) == null ? blame.group(2) : blame.group(1);
    return Stream.of(members.split(", ")).anyMatch(member::equalsIgnoreCase)
        && beginsWithCause(headline.substring(blame.end()).strip());
  }

  private boolean beginsWithCause(String phrase) {
    return Stream.concat(Stream.ofNullable(cause).map(Cause::text), otherWords().stream())
        .anyMatch(words -> phrase.regionMatches(true, 0, words, 0, words.length()));
  }

  /** Returns the more precise words for the cause, or those of the harm that is the same thing. */
  private List<String> otherWords() {
    return switch (cause) {
      case null ->
          List.of(
              "requests fail (cause unknown)",
              "writes are not committing",
              "writes stalled",
              "no leader",
              "no quorum",
              "failed requests",
              "slow requests");
      case ALARM -> List.of("writes refused");
      case KERNEL_TABLE -> List.of("conntrack table full");
      case CPU_STARVED ->
          List.of(
              "short of memory",
              "etcd is in swap",
              "etcd had to wait for a CPU",
              "etcd had to wait for its memory",
              "etcd had to wait for pages",
              "etcd hit its memory limit",
              "etcd hit a shared memory limit",
              "etcd was stopped by a signal",
              "etcd's cgroup was frozen",
              "etcd hit its CPU limit",
              "etcd hit a shared CPU limit");
      case DISK_FULL -> List.of("disk nearly full", "disk filling up", "disk is read-only");
      case MAINTENANCE ->
          List.of(
              "disk slowed by a backup",
              "data was replaced",
              "snapshot transfer",
              "long compaction");
      case MEMBER_DOWN -> List.of("off, frozen or cut off");
      case NETWORK_PARTITION ->
          List.of(
              "cut off from the leader",
              "network link went down",
              "no quorum as seen from",
              "the network is back, but TCP waits to retransmit");
      case NETWORK_LOSS -> List.of("network link went down", "network link probably full");
      case NOT_REACHABLE -> List.of("new connections are blocked");
      case NETWORK_SLOW -> List.of("network link probably full");
      case NO_LEADER -> List.of("no quorum");
      case UNRESPONSIVE ->
          List.of(
              "is not responding",
              "responds slowly",
              "its node was frozen",
              "off, frozen or cut off",
              "etcd is reading its database",
              "etcd's log output was blocked");
      case WRITES_STALLED -> List.of("writes stalled");
      default -> List.of();
    };
  }
}
