package io.etcdprobe.export;

import io.etcdprobe.core.attribution.keys.SlowRequestGroup;
import io.etcdprobe.core.attribution.keys.SlowRequestGroup.Access;
import io.etcdprobe.core.common.json.Tool;
import io.etcdprobe.core.common.timing.ElectionTiming;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.incident.Assessment;
import io.etcdprobe.core.incident.Claim;
import io.etcdprobe.core.incident.Confidence;
import io.etcdprobe.core.incident.Explanation;
import io.etcdprobe.core.incident.Explanation.Working;
import io.etcdprobe.core.incident.HistoryCoverage;
import io.etcdprobe.core.incident.Incident;
import io.etcdprobe.core.incident.MissingInput;
import io.etcdprobe.core.incident.Observations;
import io.etcdprobe.core.incident.Suspect;
import io.etcdprobe.core.incident.event.Event;
import io.etcdprobe.core.incident.event.Event.Origin;
import io.etcdprobe.core.incident.event.EventType;
import io.etcdprobe.core.incident.event.TimeRange;
import io.etcdprobe.core.incident.evidence.ClientRequests;
import io.etcdprobe.core.incident.evidence.MemberCoverage;
import io.etcdprobe.core.incident.evidence.SourceFacts;
import io.etcdprobe.core.incident.evidence.SourceFacts.Kind;
import io.etcdprobe.core.timeline.Harm;
import io.etcdprobe.testing.RecordBuilder;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Provides {@link Explanation} objects for tests. An explanation describes past incidents, based on
 * logs and metrics.
 */
public final class Explanations {

  private static final long SECOND = 1_000_000_000L;
  private static final long NIGHT = Instant.parse("2026-12-01T03:17:00Z").getEpochSecond() * SECOND;
  private static final SourceFacts LOG =
      new SourceFacts("m1.log", Kind.LOG, 120_000, 119_000, null);

  private Explanations() {}

  /** Returns an explanation in which the leader's disk stalled and another member was elected. */
  public static Explanation stalledLeader() {
    Event sync =
        Event.of(
            EventType.SLOW_FDATASYNC,
            "m1",
            "",
            NIGHT,
            NIGHT,
            3,
            4.2,
            4.2,
            Origin.line("m1.log", 118_004));
    Event measured =
        Event.of(
            EventType.SLOW_FDATASYNC,
            "m1",
            "",
            NIGHT - 5 * SECOND,
            NIGHT + 10 * SECOND,
            3,
            4.096,
            Double.POSITIVE_INFINITY,
            Origin.series("http://prometheus:9090", "etcd_disk_wal_fsync_duration_seconds"));
    Event elected =
        Event.of(
            EventType.BECAME_LEADER,
            "m2",
            "",
            NIGHT + SECOND,
            NIGHT + SECOND,
            1,
            Double.NaN,
            Double.NaN,
            Origin.line("m2.log", 77));
    return explanation(
        List.of(
            incident(
                new TimeRange(NIGHT, NIGHT + 2 * SECOND),
                Incident.Kind.LEADERSHIP,
                1,
                List.of(
                    new Suspect("m1", Cause.DISK_STALL, Confidence.HIGH, List.of(sync, measured)),
                    new Suspect("m2", Cause.CPU_STARVED, null, List.of(elected))),
                List.of(),
                List.of(sync, elected, measured),
                12,
                List.of())));
  }

  /**
   * Returns an explanation in which quorum was lost because m2 and m3 were missing.
   *
   * @param named the members that the explanation lists as the cause, because they were down
   */
  public static Explanation withoutQuorum(String... named) {
    TimeRange time = new TimeRange(NIGHT, NIGHT + 20 * SECOND);
    return explanation(
        List.of(
            withoutQuorum(
                incident(
                    time,
                    Incident.Kind.LEADERSHIP,
                    0,
                    Stream.of(named)
                        .map(each ->
                            new Suspect(each, Cause.MEMBER_DOWN, Confidence.MEDIUM, List.of()))
                        .toList(),
                    List.of(),
                    List.of(),
                    0,
                    List.of()),
                List.of("m2", "m3"))));
  }

  /** Returns an explanation of an election with no known cause. */
  public static Explanation open() {
    Event elected =
        Event.of(
            EventType.BECAME_LEADER,
            "m2",
            "",
            NIGHT,
            NIGHT,
            1,
            Double.NaN,
            Double.NaN,
            Origin.line("m2.log", 77));
    return explanation(
        List.of(
            incident(
                new TimeRange(NIGHT, NIGHT),
                Incident.Kind.LEADERSHIP,
                1,
                List.of(new Suspect("m1", Cause.CPU_STARVED, null, List.of(elected))),
                List.of(MissingInput.of(MissingInput.Kind.LOGS, "m1")),
                List.of(elected),
                0,
                List.of())));
  }

  /** Returns an explanation with no incidents. */
  public static Explanation quiet() {
    return explanation(List.of());
  }

  /**
   * Returns an explanation whose names and texts contain terminal escape sequences, HTML tags and
   * line breaks.
   */
  public static Explanation hostile() {
    String name = "m\u001b[2J<script>\n|\u202e";
    Event trace =
        Event.of(
            EventType.STREAM_LOST,
            name,
            name,
            NIGHT,
            NIGHT,
            1,
            Double.NaN,
            Double.NaN,
            Origin.line(name, 1));
    return new Explanation(
        Tool.version("0.1.0"),
        List.of(new SourceFacts(name, Kind.LOG, 1, 1, "cannot be read completely: \u001b[2J")),
        List.of(MemberCoverage.ofLog(name, null, NIGHT, NIGHT)),
        List.of(),
        ElectionTiming.DEFAULT,
        false,
        true,
        true,
        7,
        Working.SHOWN,
        List.of(),
        List.of(),
        List.of(),
        null,
        List.of(
            incident(
                new TimeRange(NIGHT, NIGHT),
                Incident.Kind.SLOW,
                0,
                List.of(
                    new Suspect(name, Cause.NETWORK_PARTITION, Confidence.MEDIUM, List.of(trace))),
                List.of(MissingInput.of(MissingInput.Kind.LOGS, name)),
                List.of(trace),
                0,
                List.of())),
        HistoryCoverage.NONE,
        Map.of(),
        null,
        null);
  }

  /**
   * Returns an explanation of two incidents in which a member was slow. The cause could be either
   * the member's disk or its CPU.
   */
  public static Explanation diskOrCpu() {
    Incident incident =
        incident(
            new TimeRange(NIGHT, NIGHT + SECOND),
            Incident.Kind.SLOW,
            0,
            List.of(
                new Suspect("m1", Cause.DISK_STALL, Confidence.LOW, List.of()),
                new Suspect("m1", Cause.CPU_STARVED, Confidence.LOW, List.of())),
            List.of(),
            List.of(),
            0,
            List.of());
    return explanation(List.of(incident, incident));
  }

  /** Returns an explanation in which requests that list all pods slowed down a member. */
  public static Explanation overloaded() {
    Event slow =
        Event.of(
                EventType.SLOW_REQUEST,
                "m1",
                "",
                NIGHT,
                NIGHT + 40 * SECOND,
                80,
                3.2,
                3.2,
                Origin.line("m1.log", 18))
            .withRequests(
                List.of(
                    new SlowRequestGroup(
                        Access.LIST, "pods/*", null, 62, 62, 62 * 4100, 62 * 31_000_000L, 41)));
    return explanation(
        List.of(
            incident(
                new TimeRange(NIGHT, NIGHT + 40 * SECOND),
                Incident.Kind.SLOW,
                0,
                List.of(new Suspect("cluster", Cause.OVERLOAD, Confidence.LOW, List.of(slow))),
                List.of(),
                List.of(slow),
                0,
                List.of())));
  }

  /**
   * Returns an explanation of a slow disk. The logs in this example contain only warnings, so they
   * do not show elections.
   */
  public static Explanation warningsOnly() {
    Event sync =
        Event.of(
            EventType.SLOW_FDATASYNC,
            "m1",
            "",
            NIGHT,
            NIGHT,
            3,
            4.2,
            4.2,
            Origin.line("m1.log", 18));
    return explanation(
        List.of(
            incident(
                new TimeRange(NIGHT, NIGHT),
                Incident.Kind.SLOW,
                0,
                List.of(new Suspect("m1", Cause.DISK_STALL, Confidence.HIGH, List.of(sync))),
                List.of(),
                List.of(sync),
                0,
                List.of())),
        false);
  }

  /** Returns an incident that is over, with the harm that its events show. */
  public static Incident incident(
      TimeRange time,
      Incident.Kind kind,
      int elections,
      List<Suspect> suspects,
      List<MissingInput> missing,
      List<Event> events,
      int leftOut,
      List<ClientRequests> clients) {
    Claim claim =
        new Claim(time, kind, elections, suspects, missing, null, events, leftOut)
            .withClients(clients);
    return Assessment.of(new Observations(List.of(), List.of(claim), 3), null)
        .incidents()
        .getFirst();
  }

  /** Returns a copy of an incident that had no quorum all the time. */
  public static Incident withoutQuorum(Incident incident, List<String> missing) {
    Harm harm =
        new Harm(Harm.Kind.NO_QUORUM, missing, incident.time().from(), incident.time().to());
    return RecordBuilder.from(incident).with("harms", List.of(harm)).build();
  }

  private static Explanation explanation(List<Incident> incidents) {
    return explanation(incidents, true);
  }

  private static Explanation explanation(List<Incident> incidents, boolean electionsKnown) {
    return new Explanation(
        Tool.version("0.1.0"),
        List.of(LOG, SourceFacts.unread("notes.zip", "is packed; unpack it")),
        List.of(
            MemberCoverage.ofLog(
                    "m1", "91bc3c398fb3c146", NIGHT - 3600 * SECOND, NIGHT + 3600 * SECOND)
                .and(
                    MemberCoverage.ofMetrics(
                        "m1", null, NIGHT - 60 * SECOND, NIGHT + 60 * SECOND, 15 * SECOND)),
            MemberCoverage.ofLog("m2", null, NIGHT - 3600 * SECOND, NIGHT + 3600 * SECOND)),
        List.of(),
        ElectionTiming.DEFAULT,
        true,
        electionsKnown,
        false,
        0,
        Working.SHOWN,
        List.of(),
        List.of(),
        List.of(),
        null,
        incidents,
        HistoryCoverage.NONE,
        Map.of(),
        null,
        null);
  }
}
