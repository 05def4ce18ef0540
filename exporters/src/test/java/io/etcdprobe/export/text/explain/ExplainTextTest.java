package io.etcdprobe.export.text.explain;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.explain.Explanation;
import io.etcdprobe.export.Explanations;
import io.etcdprobe.export.text.Style;
import java.time.ZoneId;
import org.junit.jupiter.api.Test;

class ExplainTextTest {

  private static final Style PLAIN = new Style(false, true, 80);

  private static String text(Explanation explanation, Style style) {
    StringBuilder text = new StringBuilder();
    ExplainText.render(explanation, style, ZoneId.of("UTC"), text);
    return text.toString();
  }

  private static String result(Explanation explanation) {
    return text(explanation, PLAIN).lines().toList().getLast();
  }

  @Test
  void shouldReadLikeThis() {
    assertThat(text(Explanations.stalledLeader(), PLAIN))
        .isEqualTo(
            """
            what was read
              log            m1.log: 119000 lines of etcd
              other          notes.zip is packed; unpack it

            members
              m1             2026-12-01 02:17:00 to 04:17:00; log, metrics each 15s
              m2             2026-12-01 02:17:00 to 04:17:00; log
              timing         heartbeat interval 100ms, election timeout 1s

            2026-12-01 03:17:00 to 03:17:02 UTC: 1 election
              culprit        m1, 97% sure: disk stalls
              evidence       m1 had 3 slow fdatasyncs of up to 4.2s (m1.log:118004, the
                             worst)
              evidence       m1 had 3 slow fdatasyncs, the slowest over 4.1s
                             (etcd_disk_wal_fsync_duration_seconds)
              advice         Check who else writes to the disk of m1 or to its storage, and
                             whether it is throttled or out of burst credits; then measure
                             it at a quiet hour with etcd-probe disk --no-burst.
              less likely    m2, CPU starved (6%)
              course
              03:17:00.000   m1 had 3 slow fdatasyncs of up to 4.2s
              03:17:01.000   m2 became the leader
              by 03:17:10    m1 had 3 slow fdatasyncs, the slowest over 4.1s
                             and 12 more

            EXPLAINED: m1 caused it: disk stalls
            """);
  }

  /** The confidence is that of both causes together. */
  @Test
  void shouldNameBothCausesInTheListOfIncidents() {
    assertThat(text(Explanations.undecided(), PLAIN).replaceAll("\\s+", " "))
        .contains("no election: m1, disk stalls or CPU starved (85%)");
  }

  @Test
  void shouldNameWhatSlowRequestsRead() {
    assertThat(text(Explanations.overloaded(), PLAIN))
        .contains(
            """
              evidence       m1 answered 80 requests too slowly, up to 3.2s: 62 lists of
                             pods/* (4100 keys, 31 MB on average) (m1.log:18, the worst)
            """);
  }

  @Test
  void shouldSayInItsLastLineWhatItComesTo() {
    assertThat(result(Explanations.stalledLeader()))
        .isEqualTo("EXPLAINED: m1 caused it: disk stalls");
    assertThat(result(Explanations.open()))
        .isEqualTo("OPEN: 1 incident, nobody can be named; surer with logs of m1");
    assertThat(result(Explanations.quiet())).isEqualTo("QUIET: no incident in 2h");
  }

  @Test
  void shouldSayWhatLogsWithoutAnIncidentDoNotShow() {
    assertThat(text(Explanations.quiet(), PLAIN).replaceAll("\\s+", " "))
        .contains("slow for less than a second at a time. Metrics of all members do.");
    assertThat(text(Explanations.open(), PLAIN)).doesNotContain("Metrics of all members do");
  }

  @Test
  void shouldSayWhatIsMissingWhereNobodyIsNamed() {
    assertThat(text(Explanations.open(), PLAIN))
        .contains("nobody can be named", "surer with", "logs of m1");
  }

  @Test
  void shouldNotDenyElectionsOfWhichTheLogsWouldNotTell() {
    assertThat(text(Explanations.warningsOnly(), PLAIN))
        .contains("elections unknown", "no lines of level info")
        .doesNotContain("no election");
  }

  @Test
  void shouldNotLetAStrangerMoveTheCursor() {
    assertThat(text(Explanations.hostile(), PLAIN))
        .doesNotContainPattern("[\\p{Cntrl}&&[^\\n]]|\u202e");
    assertThat(text(Explanations.hostile(), new Style(true, false, 40)))
        .doesNotContain("\u001b[2J");
  }
}
