package io.etcdprobe.export.text.explain;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.common.installation.Installation;
import io.etcdprobe.core.common.json.Tool;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.common.timing.ElectionTiming;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Headline;
import io.etcdprobe.core.incident.Confidence;
import io.etcdprobe.core.incident.Explanation;
import io.etcdprobe.core.incident.HistoryCoverage;
import io.etcdprobe.core.incident.Incident;
import io.etcdprobe.core.incident.MissingInput;
import io.etcdprobe.core.incident.Suspect;
import io.etcdprobe.core.incident.event.Event;
import io.etcdprobe.core.incident.event.Event.Origin;
import io.etcdprobe.core.incident.event.EventType;
import io.etcdprobe.core.incident.event.TimeRange;
import io.etcdprobe.core.incident.evidence.ClientRequests;
import io.etcdprobe.core.incident.evidence.CountedWarning;
import io.etcdprobe.core.incident.evidence.LoggedError;
import io.etcdprobe.core.incident.evidence.MemberCoverage;
import io.etcdprobe.core.incident.evidence.ProcessTotals;
import io.etcdprobe.core.incident.evidence.SourceFacts;
import io.etcdprobe.core.incident.evidence.UnreadMember;
import io.etcdprobe.export.Explanations;
import io.etcdprobe.export.text.StepText;
import io.etcdprobe.export.text.Style;
import io.etcdprobe.export.text.TextWidth;
import io.etcdprobe.testing.Sweep;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.IntRange;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests that the default output fits an 80x24 terminal, however long the names and errors are. */
class OneScreenTest {

  private static final long START = 1_796_000_000_000_000_000L;
  private static final TimeRange TIME = new TimeRange(START, START + 100_000_000_000_000L);

  /** An error message of about 300 characters. */
  private static final String ERROR =
      "open /var/lib/etcd/member/wal: "
          + "failed to read the next record: ".repeat(8)
          + "crc mismatch";

  @Provide
  Arbitrary<String> texts() {
    Arbitrary<String> piece =
        Arbitraries.strings().withChars("ab-./ `'%\n漢\u0301").ofMinLength(1).ofMaxLength(40);
    return Combinators.combine(piece, Arbitraries.of(1, 2, 7, 300)).as(String::repeat);
  }

  @Property(tries = 60)
  void fitsOneScreenForAnyInput(
      @ForAll("texts") String name,
      @ForAll("texts") String path,
      @ForAll("texts") String error,
      @ForAll Cause cause,
      @ForAll @IntRange(max = 3) int level,
      @ForAll @IntRange(max = 6) int incidents,
      @ForAll boolean unicode) {
    Confidence confidence = level == 3 ? null : List.of(Confidence.values()).get(level);
    Explanation explanation = crowded(name, path, error, cause, confidence, incidents);

    String text = text(explanation, unicode);

    assertFits(text);
    assertThat(text).startsWith(explanation.verdict().name());
    if (incidents > 0) {
      assertThat(text).contains("  when ", ":4711)", "\nImpact ", "\nNext ", "  input ");
      assertThat(text.lines().filter(line -> line.startsWith("  evidence "))).hasSizeBetween(1, 3);
    }
    if (incidents > 0 && confidence != null) {
      String why = cause == Cause.MAINTENANCE ? Headline.BACKUP : cause.text();
      assertThat(joined(text)).contains(why, "(" + confidence.key() + " confidence)");
      // Check that no command is truncated.
      String advice = StepText.line(Installation.UNKNOWN.fit(advice(explanation)));
      assertThat(text.substring(text.indexOf("\nNext ")).lines())
          .filteredOn(line -> line.matches(" {10}\\S.*[^\\\\]"))
          .allSatisfy(command -> assertThat(advice).contains("`" + command.strip() + "`"));
    }
  }

  @Sweep
  @ParameterizedTest
  @EnumSource(Cause.class)
  void keepsTheErrorAndAllAdviceWhenTheScreenIsFull(Cause cause) {
    String name = "ip-192-0-2-10.eu-central-1.compute.internal";
    String path = "must-gather/namespaces/etcd/pods/etcd-" + name + "/etcd/logs/previous.log";
    Explanation explanation = crowded(name, path, ERROR, cause, Confidence.HIGH, 6);

    String text = text(explanation, true);

    assertFits(text);
    String advice = StepText.line(Installation.UNKNOWN.fit(advice(explanation)));
    assertThat(joined(text))
        .contains(ERROR, "previous.log:4711)")
        .contains(joined(advice.replaceAll("`[.,;]?", " ")).strip());
  }

  private static List<Step> advice(Explanation explanation) {
    Incident incident = explanation.incidents().getFirst();
    return IncidentSummary.advice(incident, incident.culprit().orElseThrow());
  }

  @Test
  void blamesTheMemberOfTheWorstIncident() {
    Explanation elections = crowded("m1", "m1.log", "", Cause.DISK_STALL, Confidence.HIGH, 3);
    Explanation lost = crowded("m9", "m9.log", "", Cause.DATA_LOST, Confidence.HIGH, 1);
    List<Incident> incidents = new ArrayList<>(elections.incidents());
    incidents.addAll(lost.incidents());

    String text = joined(text(crowded("m1", "m1.log", "", incidents), false));

    // m1 caused more elections, but lost data is worse.
    assertThat(text).contains("m9: data lost", "meanwhile m1: disk stalls");
  }

  private static String joined(String text) {
    return text.replace(" \\\n", " ").replaceAll("\\s+", " ");
  }

  private static void assertFits(String text) {
    assertThat(text.lines())
        .as(text)
        .hasSizeLessThan(24)
        .allSatisfy(line -> assertThat(TextWidth.of(line)).isLessThanOrEqualTo(80));
  }

  private static String text(Explanation explanation, boolean unicode) {
    StringBuilder text = new StringBuilder();
    ExplainText.render(
        explanation, new Style(false, unicode, 80), ZoneId.of("America/Argentina/Ushuaia"), text);
    return text.toString();
  }

  /** Returns an explanation in which every optional row has something to show. */
  private static Explanation crowded(
      String name, String path, String error, Cause cause, @Nullable Confidence level, int count) {
    List<Event> events = new ArrayList<>();
    for (EventType type :
        List.of(EventType.DIED, EventType.REFUSED, EventType.STREAM_LOST, EventType.STARTED)) {
      Origin origin = new Origin(path, 4711L, null, error);
      events.add(Event.of(type, name, name + 2, START, START, 9, Double.NaN, Double.NaN, origin));
    }
    List<Cause> causes = List.of(Cause.values());
    List<Incident> incidents = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      Cause each = causes.get((causes.indexOf(cause) + i) % causes.size());
      if (i > 0 && (each == Cause.DATA_LOST || each == Cause.RECREATED)) {
        // Don't give the other incidents a data loss cause, because they would then rank above the
        // incident under test.
        each = Cause.MEMBER_DOWN;
      }
      Cause second = each == Cause.CPU_STARVED ? Cause.DISK_STALL : Cause.CPU_STARVED;
      incidents.add(
          Explanations.withoutQuorum(
              Explanations.incident(
                  TIME,
                  Incident.Kind.LEADERSHIP,
                  count - i,
                  List.of(
                      new Suspect(name, each, level, events),
                      new Suspect(name, second, level, events),
                      new Suspect(name + 2, each, null, events)),
                  List.of(
                      MissingInput.of(MissingInput.Kind.LOG, name),
                      MissingInput.of(MissingInput.Kind.METRICS, name)),
                  events,
                  0,
                  List.of(new ClientRequests(path, name, 9, 9))),
              List.of(name + 2, name + 3)));
    }
    return crowded(name, path, error, incidents);
  }

  private static Explanation crowded(
      String name, String path, String error, List<Incident> incidents) {
    SourceFacts source =
        new SourceFacts(
            path,
            SourceFacts.Kind.LOG,
            9,
            9,
            error,
            null,
            new LoggedError(1, error),
            List.of(new CountedWarning(new LoggedError(1, error), 9, null, false, null)));
    return new Explanation(
        Tool.version("0.1.0"),
        List.of(source, source),
        List.of(MemberCoverage.ofLog(name, null, START, START)),
        List.of(new UnreadMember(name + 2, "a1", path)),
        ElectionTiming.DEFAULT,
        false,
        false,
        true,
        9,
        Explanation.Working.NOT_SHOWN,
        List.of(),
        List.of(),
        Collections.nCopies(
            name.length() % 5,
            new ProcessTotals(
                name, null, null, null, null, null, null, 9L, null, null, 9L, 9L, 9L, 0L, Map.of(),
                List.of())),
        null,
        incidents,
        HistoryCoverage.NONE,
        Map.of(),
        null,
        null);
  }
}
