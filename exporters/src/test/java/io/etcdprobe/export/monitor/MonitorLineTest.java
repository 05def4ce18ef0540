package io.etcdprobe.export.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.check.CheckReport;
import io.etcdprobe.core.common.json.Tool;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.MemberReport;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.export.WatchReports;
import io.etcdprobe.export.text.StepText;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

class MonitorLineTest {

  /**
   * These patterns follow the sections "Performance data" and "Threshold and ranges" of the
   * Monitoring Plugins guidelines. They omit syntax that etcd-probe never writes, such as unquoted
   * labels and ranges that start with a sign.
   */
  private static final String NUMBER = "-?[0-9]+(?:\\.[0-9]+)?";

  private static final Pattern DATA_ITEM =
      Pattern.compile(
          "'([^'=|]+)'=(NUMBER)(s|%|)((?:;(?:NUMBER:?)?){2});0(?: |$)".replace("NUMBER", NUMBER));

  private static final Pattern LINE =
      Pattern.compile("(OK|WARNING|CRITICAL|UNKNOWN): ([^|]+?)(?: \\| (.+))?");

  static Stream<CheckResult> results() {
    return Stream.of(
        CheckResult.of(WatchReports.healthy()),
        CheckResult.of(WatchReports.troubled()),
        CheckResult.of(WatchReports.partly()),
        CheckResult.of(WatchReports.blind()),
        CheckResult.of(WatchReports.hostile()),
        CheckResult.unknown("a|b\nc"));
  }

  @Test
  void includesTheRemarkOnTheSidecar() {
    CheckReport report =
        CheckReport.of(Tool.version("1"), WatchReports.healthy(), "").withRemark("It hangs");

    assertThat(plugin(CheckResult.of(report))).matches("OK: .*It hangs.* \\| .*\\s*");
  }

  @ParameterizedTest
  @MethodSource("results")
  void printsOneLineInMonitoringPluginsFormat(CheckResult result) {
    performanceData(plugin(result));
  }

  @ParameterizedTest
  @MethodSource("results")
  void fitsNodeProblemDetectorLengthLimit(CheckResult result) {
    assertThat(brief(result)).hasSizeLessThanOrEqualTo(80).startsWith(result.status() + ": ");
  }

  @Test
  void leavesOutCommandsWithAPipe() {
    List<Step> steps =
        List.of(Step.run("Read the log", "dmesg | tail"), Step.run("Then run", "df"));

    assertThat(MonitorLine.advice(steps))
        .isEqualTo("Read the log (run without --format to see the command). Then run: `df`");
  }

  @Property(tries = 300)
  void keepsValidFormatForAnyMemberName(@ForAll String name) {
    Finding finding =
        new Finding(
            name,
            Cause.CLOCK,
            Severity.WARNING,
            WatchReports.NOW,
            name,
            List.of(),
            List.of(new Step(name, List.of(name))));
    WatchReport report =
        WatchReports.report(name, List.of(WatchReports.member(name)), List.of(finding));

    Map<String, String> performanceData = performanceData(plugin(CheckResult.of(report)));

    assertThat(performanceData).containsEntry("warning", "1;;");
    assertThat(brief(CheckResult.of(report))).hasSizeLessThanOrEqualTo(80);
  }

  @ParameterizedTest
  @EnumSource(Cause.class)
  void lineStartsWithTheStatusTheMemberAndTheCause(Cause cause) {
    Finding finding =
        new Finding(
            "m1",
            cause,
            Severity.CRITICAL,
            WatchReports.NOW,
            "so it is",
            List.of(),
            List.of(Step.of("Do that.")));
    CheckResult result =
        CheckResult.of(
            WatchReports.report("m1", List.of(WatchReports.member("m1")), List.of(finding)));

    String title = WatchReports.headline(cause);
    assertThat(brief(result)).isEqualTo("CRITICAL: " + title + " - so it is");
    assertThat(plugin(result)).startsWith("CRITICAL: " + title + " - so it is. Do that. | ");
  }

  @Test
  void reportsWorstFindingWithAdviceAndListsOthers() {
    String line = plugin(CheckResult.of(WatchReports.troubled()));

    Finding stalls = WatchReports.stalls();
    assertThat(line)
        .startsWith("CRITICAL: m2: disk stalls - " + stalls.text())
        .contains(
            StepText.line(stalls.advice()),
            " Also m3: member down (critical), m2: ",
            " (warning) | ");
    assertThat(brief(CheckResult.of(WatchReports.troubled())))
        .startsWith("CRITICAL: m2: disk stalls - " + stalls.text().substring(0, 20));
    assertThat(performanceData(line))
        .containsEntry("critical", "2;;")
        .containsEntry("warning", "1;;")
        .containsEntry("term", "7;;")
        .containsEntry("m2_put", "2.13s;;")
        .containsEntry("m2_fsync_p99", "1.02s;;")
        .doesNotContainKey("m3_put");
  }

  @Test
  void omitsOtherMembersWhenOneMemberIsSelected() {
    WatchReport healthy = WatchReports.healthy();
    String leader = healthy.cluster().leader();

    assertThat(brief(CheckResult.of(healthy)))
        .startsWith("OK: All 3 members are healthy; " + leader);
    assertThat(brief(CheckResult.of(healthy.of(leader))))
        .isEqualTo("OK: " + leader + " is healthy; " + leader + " leads in term 7");
    assertThat(brief(CheckResult.of(healthy.of("nobody"))))
        .isEqualTo("UNKNOWN: No member is responding");
  }

  @Test
  void keepsPerformanceDataOrderRegardlessOfMemberOrder() {
    List<MemberReport> members = List.of(WatchReports.member("m1"), WatchReports.member("m2"));
    WatchReport one = WatchReports.report("m1", members, List.of());
    WatchReport other = WatchReports.report("m1", members.reversed(), List.of());

    assertThat(plugin(CheckResult.of(one))).isEqualTo(plugin(CheckResult.of(other)));
  }

  @Test
  void explainsWhyStatusIsUnknown() {
    assertThat(plugin(CheckResult.of(WatchReports.blind())))
        .startsWith("UNKNOWN: https://10.0.0.1:2379 does not respond: 10.0.0.1:2379: certificate");
  }

  @Test
  void omitsUnknownValuesFromPerformanceData() {
    assertThat(performanceData(plugin(CheckResult.of(WatchReports.blind()))))
        .doesNotContainKey("term");
  }

  /**
   * Validates the line against the Monitoring Plugins guidelines and returns its performance data.
   * The result maps each label to its value and limits.
   */
  private static Map<String, String> performanceData(String line) {
    Matcher whole = LINE.matcher(line);
    assertThat(whole.matches()).as(line).isTrue();
    assertThat(line).matches("[ -~]+");
    Map<String, String> found = new java.util.LinkedHashMap<>();
    String performanceData = whole.group(3) == null ? "" : whole.group(3);
    Matcher item = DATA_ITEM.matcher(performanceData);
    int end = 0;
    while (item.find()) {
      assertThat(item.start()).as(performanceData).isEqualTo(end);
      end = item.end();
      found.put(item.group(1), item.group(2) + item.group(3) + item.group(4));
    }
    assertThat(end).as(performanceData).isEqualTo(performanceData.length());
    return found;
  }

  private static String plugin(CheckResult result) {
    return printed(MonitorLine::plugin, result);
  }

  private static String brief(CheckResult result) {
    return printed(MonitorLine::brief, result);
  }

  private static String printed(BiConsumer<CheckResult, PrintStream> form, CheckResult result) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    form.accept(result, new PrintStream(out, true, StandardCharsets.US_ASCII));
    List<String> lines = new ArrayList<>(out.toString(StandardCharsets.US_ASCII).lines().toList());
    assertThat(lines).hasSize(1);
    return lines.getFirst();
  }
}
