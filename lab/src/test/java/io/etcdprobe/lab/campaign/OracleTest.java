package io.etcdprobe.lab.campaign;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.lab.campaign.Answer.Claim;
import io.etcdprobe.lab.campaign.Observation.Harm;
import io.etcdprobe.lab.campaign.Observation.Injected;
import io.etcdprobe.lab.campaign.Observation.Leader;
import io.etcdprobe.lab.campaign.Observation.Machine;
import io.etcdprobe.lab.campaign.Violation.Kind;
import io.etcdprobe.lab.cluster.Layout;
import io.etcdprobe.lab.fault.Fault;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** In each test, check runs from 30s to 35s, and can-stop from 35s to 40s. */
class OracleTest {

  private final List<Injected> injected = new ArrayList<>();
  private final List<Harm> harm = new ArrayList<>();
  private final List<Leader> leaders = new ArrayList<>(List.of(new Leader("m1", 0)));
  private Case.When when = Case.When.WELL_AFTER;
  private Machine machine = new Machine(0, 0.2, 0.01);
  private String node = "";
  private String screen = "3 of 3 members up";
  private @Nullable Boolean survived = true;

  @Test
  void acceptsOkAndYesForAHealthyCluster() {
    assertThat(kinds("ok")).isEmpty();
    assertThat(kinds("warning")).containsExactly(Kind.FALSE_ALARM);
    assertThat(kinds("unknown")).containsExactly(Kind.NO_ANSWER);
  }

  @Test
  void forbidsOkOnlyIfAFaultDidDamage() {
    injected.add(new Injected(new Fault.Pause(), "m2", 5, 8));
    harm.add(new Harm("m2", 7.5, 0.5, false));
    assertThat(kinds("ok")).isEmpty();
    assertThat(kinds("warning")).isEmpty();

    harm.add(new Harm("m2", 5, 3, false));
    assertThat(kinds("ok")).containsExactly(Kind.FALSE_OK);
    assertThat(kinds("unknown")).isEmpty();
  }

  @Test
  void expectsOkWhenTheUserExcludesTheDamageWithSince() {
    when = Case.When.AFTER_THE_FIX;
    injected.add(new Injected(new Fault.Pause(), "m1", 5, 8));
    leaders.add(new Leader("m2", 7));

    assertThat(kinds("ok")).isEmpty();
    assertThat(kinds("warning")).containsExactly(Kind.FALSE_ALARM);
  }

  @Test
  void expectsOkAfterAPlannedRestart() {
    injected.add(new Injected(new Fault.Restart(), "m1", 5, 8));
    harm.add(new Harm("m1", 6, 0, true));
    leaders.add(new Leader("m2", 5.5));

    assertThat(kinds("ok")).isEmpty();
    assertThat(kinds("warning")).containsExactly(Kind.FALSE_ALARM);
  }

  @Test
  void forgivesAnOkAfterAFollowersCrashOnlyFromOutside() {
    injected.add(new Injected(new Fault.Kill(), "m2", 5, 8));
    harm.add(new Harm("m2", 6, 0, true));
    assertThat(kinds("ok")).isEmpty();

    node = "m3";
    assertThat(kinds("ok")).containsExactly(Kind.FALSE_OK);
  }

  @Test
  void checksTheMemberAndTheCause() {
    injected.add(new Injected(new Fault.DiskHang(), "m2", 5, 8));

    assertThat(kinds("warning", claim("m2", Cause.DISK_STALL))).isEmpty();
    assertThat(kinds("warning", claim("m2", Cause.UNRESPONSIVE))).isEmpty();
    assertThat(kinds("warning", claim("m2", Cause.CPU_STARVED))).containsExactly(Kind.WRONG_CAUSE);
    assertThat(kinds("warning", claim("m3", Cause.DISK_STALL))).containsExactly(Kind.WRONG_MEMBER);
  }

  @Test
  void comparesTheScreenWithTheTruth() {
    screen = "2 of 3 members up, m3 leads";

    assertThat(kinds("ok")).containsExactly(Kind.DISAGREEMENT, Kind.DISAGREEMENT);
  }

  @Test
  void letsADisturbedMachineExplainAStallButNeverAFalseYes() {
    machine = new Machine(0.2, 0.2, 0.01);
    survived = false;

    assertThat(judge("warning", claim("m1", Cause.CPU_STARVED)))
        .containsExactly(
            new Violation(Kind.FALSE_ALARM, "check: warning", true),
            new Violation(Kind.FALSE_YES, "can-stop: writes stopped with m2", false));
    assertThat(judge("warning", claim("m1", Cause.DISK_FULL))).noneMatch(Violation::byMachine);
  }

  @Test
  void readsTheWarningsAboutThePresentAndThePast() throws Exception {
    String json =
        """
        {"watch": {"findings": [{"member": "m1", "cause": "disk-slow", "severity": "info"},
                                {"member": "m2", "cause": "member-down", "severity": "critical"}]},
         "earlier": {
           "incidents": [{"status_afterward": "warning", "member": "m1", "cause": "crashed"},
                         {"status_afterward": "warning", "member": "cluster", "cause": null}],
           "counts": [{"status": "warning", "member": "m3", "cause": "disk-stall"},
                      {"status": "ok", "member": "m3", "cause": "disk-slow"}]}}
        """;

    assertThat(Answer.claims(new ObjectMapper().readTree(json)))
        .containsExactly(
            new Claim("m2", Cause.MEMBER_DOWN, true, true),
            claim("m1", Cause.CRASHED),
            claim("m3", Cause.DISK_STALL));
  }

  private static Claim claim(String member, Cause cause) {
    return new Claim(member, cause, false, false);
  }

  private List<Kind> kinds(String status, Claim... claims) {
    return judge(status, claims).stream().map(Violation::kind).toList();
  }

  private List<Violation> judge(String status, Claim... claims) {
    int exit = List.of("ok", "warning", "critical", "unknown").indexOf(status);
    String text = status.toUpperCase(Locale.ROOT) + " " + screen;
    return Oracle.judge(
        new Case(
            "test",
            1,
            3,
            false,
            Layout.PLAIN,
            false,
            0,
            List.of(),
            3,
            when,
            Case.OUTSIDE,
            Case.Source.MEMBERS,
            1),
        new Observation(
            1,
            node,
            injected,
            harm,
            leaders,
            machine,
            new Answer("check", 30, 35, exit, status, List.of(claims), text),
            new Answer("can-stop", 35, 40, 0, "yes", List.of(), ""),
            "m2",
            survived,
            null));
  }
}
