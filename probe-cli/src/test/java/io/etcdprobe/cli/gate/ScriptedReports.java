package io.etcdprobe.cli.gate;

import io.etcdprobe.cli.common.Interrupt;
import io.etcdprobe.core.availability.ClusterAvailability;
import io.etcdprobe.core.availability.ClusterAvailability.HoldReading;
import io.etcdprobe.core.availability.MemberAvailability;
import io.etcdprobe.core.availability.MemberAvailability.Service;
import io.etcdprobe.core.availability.ServingState;
import io.etcdprobe.core.canstop.StopPurpose;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Doubt;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.MemberReport;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.export.text.canstop.StopText;
import io.etcdprobe.testing.RecordBuilder;
import io.etcdprobe.watch.trace.Inputs;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.LongFunction;
import java.util.function.LongUnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Fake reports for a three-member cluster led by m1. The fake clock advances whenever {@link
 * StopGate} waits between two polls.
 */
final class ScriptedReports implements Reports {

  /** The current time of the fake clock, in milliseconds. */
  long millis;

  /** Maps a time in milliseconds to the state of m3. */
  LongFunction<ServingState> third = time -> ServingState.SERVING;

  /**
   * Returns when the state of member m3 was last read, given the current time. Both times are in
   * milliseconds.
   */
  LongUnaryOperator thirdReadAt = time -> time;

  /** The time when the name of m3 appears in the member list, in milliseconds. */
  long namedAt;

  /** When the opening burst has shown that all is well. */
  long settledAt = Long.MAX_VALUE;

  /** When the first request to each member has finished, in milliseconds. */
  long readyAt;

  @Nullable String listError;

  /** Until when a disk stall of m2 is suspected but not confirmed, in milliseconds. */
  long suspectedUntil;

  /** An action that runs before each report is built. */
  Runnable meanwhile = () -> {};

  /** Maps a time in milliseconds to the ID of the leader. */
  LongFunction<String> leader = time -> "1";

  /** Whether m2 and m3 are too slow to become the leader. */
  boolean slowFollowers;

  /** The findings of each report. */
  List<Finding> findings = List.of();

  /** The members that had an incident recently, and must stay healthy for a while. */
  Set<String> onProbation = Set.of();

  /** Whether m2 and m3 cannot reach each other. */
  boolean followersCut;

  /** Whether the links between the members are unknown. */
  boolean hiddenLinks;

  StopPurpose purpose = StopPurpose.RESTART;

  @Nullable Handover handover;

  final List<String> progress = new ArrayList<>();

  final CountDownLatch interrupt =
      new CountDownLatch(1) {
        @Override
        public boolean await(long timeout, TimeUnit unit) {
          millis += unit.toMillis(timeout);
          return getCount() == 0;
        }
      };

  StopGate gate(@Nullable String member) {
    return new StopGate(
        this,
        member,
        purpose,
        handover,
        () -> millis * 1_000_000,
        new Interrupt(interrupt, Inputs.LIVE),
        answer -> progress.add(StopText.line(answer)));
  }

  private MemberAvailability member(String id, String name, ServingState state, long readAt) {
    int peers = followersCut && !id.equals("1") ? 1 : 2;
    return RecordBuilder.of(MemberAvailability.class)
        .with("name", name)
        .with("id", id)
        .with("leader", id.equals(leader.apply(millis)))
        .with(
            "links",
            hiddenLinks
                ? null
                : new MemberAvailability.Links(
                    peers, peers, List.of(), Instant.ofEpochMilli(millis)))
        .with("dbInUseBytes", 1L)
        .with(
            "impairment",
            (slowFollowers && !id.equals("1")) || onProbation.contains(name)
                ? new MemberAvailability.Impairment("disk stalls", true)
                : null)
        .with("service", new Service(state, Instant.ofEpochMilli(readAt), null))
        .build();
  }

  @Override
  public WatchReport next() {
    meanwhile.run();
    Instant now = Instant.ofEpochMilli(millis);
    ClusterAvailability cluster =
        RecordBuilder.of(ClusterAvailability.class)
            .with("listError", listError)
            .with(
                "members",
                List.of(
                    member("1", "m1", ServingState.SERVING, millis),
                    member("2", "m2", ServingState.SERVING, millis),
                    member(
                        "3",
                        millis >= namedAt ? "m3" : "3",
                        third.apply(millis),
                        thirdReadAt.applyAsLong(millis))))
            .with("alarmsSeen", true)
            .with("hold", new HoldReading(now, null, null))
            .build();
    MemberReport first =
        RecordBuilder.of(MemberReport.class)
            .with("id", "1")
            .with("endpoint", "http://m1:2379")
            .with("reachable", true)
            .build();
    Finding stall =
        new Finding("m2", Cause.DISK_STALL, Severity.WARNING, now, "", List.of(), List.of());
    return RecordBuilder.from(WatchReport.unknown(now))
        .with(
            "doubts",
            millis < suspectedUntil
                ? List.of(new Doubt(Doubt.Kind.UNCONFIRMED, "m2", stall))
                : WatchReport.unknown(now).doubts())
        .with("members", List.of(first))
        .with("findings", findings)
        .with("availability", cluster)
        .build();
  }

  @Override
  public String defaultMember() {
    return millis >= namedAt ? "m3" : "";
  }

  @Override
  public boolean ready() {
    return millis >= readyAt;
  }

  @Override
  public boolean mature() {
    return true;
  }

  @Override
  public boolean settled() {
    return millis >= settledAt;
  }
}
