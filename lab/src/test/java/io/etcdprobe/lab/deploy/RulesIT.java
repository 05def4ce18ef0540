package io.etcdprobe.lab.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.etcdprobe.core.alert.Problem;
import io.etcdprobe.testing.AllVersions;
import io.etcdprobe.testing.Concurrent;
import io.etcdprobe.testing.MemoryDirectory;
import io.etcdprobe.testing.Require;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@AllVersions
class RulesIT {

  private static final Path RUNBOOK = Path.of("../docs/runbook.md");

  @TempDir(factory = MemoryDirectory.class)
  Path memory;

  private static List<PrometheusRelease> releases() throws Exception {
    return PrometheusRelease.all();
  }

  @Concurrent
  @ParameterizedTest
  @MethodSource("releases")
  void passesItsPromtoolTests(PrometheusRelease release) throws Exception {
    Tool.Result result = Rules.test(release, Rules.TESTS, memory);

    assertThat(result.status()).as(result.output()).isZero();
  }

  /** Runs the same tests in VictoriaMetrics, whose tool needs a slightly different file. */
  @Concurrent
  @Test
  void passesTheSameTestsInVmalert() throws Exception {
    Require.that(Require.onPath("vmalert-tool"), "vmalert-tool (see build/unpack-test-tools)");
    Map<String, String> groups = new HashMap<>();
    for (JsonNode group : Yaml.read(Rules.ALERTS).path("groups")) {
      group
          .findValuesAsText("alert")
          .forEach(each -> groups.put(each, group.path("name").asText()));
    }
    ObjectNode file = (ObjectNode) Yaml.read(Rules.TESTS);
    file.putArray("rule_files").add(Rules.ALERTS.toAbsolutePath().toString());
    for (JsonNode test : file.findParents("promql_expr_test")) {
      ((ObjectNode) test)
          .set("metricsql_expr_test", ((ObjectNode) test).remove("promql_expr_test"));
    }
    for (JsonNode check : file.findParents("alertname")) {
      ((ObjectNode) check).put("groupname", groups.get(check.path("alertname").asText()));
    }
    // promtool shows an alert before it gets the external labels, and vmalert-tool afterward.
    for (JsonNode test : file.findParents("external_labels")) {
      test.findValues("exp_labels")
          .forEach(each -> ((ObjectNode) each).setAll((ObjectNode) test.path("external_labels")));
    }
    Path tests = Files.writeString(memory.resolve("vmalert.test.yml"), file.toString());
    ProcessBuilder tool =
        new ProcessBuilder("vmalert-tool", "unittest", "--files=" + tests)
            .redirectErrorStream(true);
    tool.environment().put("TMPDIR", memory.toString());

    Tool.Result result = Tool.run(tool);

    assertThat(result.status()).as(result.output()).isZero();
  }

  @Concurrent
  @ParameterizedTest
  @MethodSource("releases")
  void testNotificationFiresOnePageAndOneTicketForEachScrapedCluster(PrometheusRelease release)
      throws Exception {
    Path tests =
        Files.writeString(
            memory.resolve("notification.test.yml"),
            """
            rule_files: [RULES]
            tests:
              - interval: 15s
                input_series:
                  - {series: 'etcd_probe_build_info{JOB, cluster="prod", instance="a"}', values: 1x4}
                  - {series: 'etcd_probe_build_info{JOB, cluster="prod", instance="b"}', values: 1x4}
                  - {series: 'etcd_probe_build_info{job="other", cluster="other"}', values: 1x4}
                promql_expr_test:
                  - expr: count by (cluster, severity) (ALERTS{alertstate="firing"})
                    eval_time: 1m
                    exp_samples:
                      - {labels: '{cluster="prod", severity="critical"}', value: 1}
                      - {labels: '{cluster="prod", severity="warning"}', value: 1}
            """
                .replace("JOB", Rules.JOB)
                .replace("RULES", Rules.TEST_NOTIFICATION.toAbsolutePath().toString()));

    Tool.Result result = Rules.test(release, tests, memory);

    assertThat(result.status()).as(result.output()).isZero();
  }

  /**
   * The rules must also work when scrape targets have extra labels. A PodMonitor adds such labels,
   * and so do many custom scrape configurations.
   */
  @Concurrent
  @Test
  void rulesWorkWhenScrapeTargetsHaveExtraLabels() throws Exception {
    String text =
        Files.readString(Rules.TESTS)
            .replace("../", Rules.DIRECTORY.toAbsolutePath() + "/")
            .replaceAll("(series: .*instance=(\"[^\"]+\"))", "$1, node=$2, container=\"probe\"");
    Path tests = Files.writeString(memory.resolve("labels.test.yml"), text);

    Tool.Result result = Rules.test(releases().getFirst(), tests, memory);

    assertThat(result.status()).as(result.output()).isZero();
  }

  @Test
  void everyAlertHasOneTestWhereItFiresAndOneWhereItDoesNot() {
    Set<String> firing = new TreeSet<>();
    Set<String> silent = new TreeSet<>();
    for (JsonNode test : Yaml.read(Rules.TESTS).path("tests")) {
      for (JsonNode alert : test.path("alert_rule_test")) {
        (alert.path("exp_alerts").isEmpty() ? silent : firing)
            .add(alert.path("alertname").asText());
      }
    }

    assertThat(names()).isEqualTo(firing).isEqualTo(silent);
  }

  @Test
  void runbookHasAnEntryForEveryAlert() throws IOException {
    assertThat(Files.readAllLines(RUNBOOK))
        .filteredOn(line -> line.startsWith("### Etcd"))
        .map(line -> line.substring("### ".length()))
        .containsExactlyInAnyOrderElementsOf(names());
  }

  /** A notification is read later, when a change may do harm (decision 0085). */
  @Test
  void annotationsHaveOnlyCommandsThatLook() {
    Pattern command = Pattern.compile("(?<!query )`([^`]+)`");

    assertThat(
            Rules.alerts().stream()
                .flatMap(alert -> alert.path("annotations").valueStream())
                .flatMap(text -> command.matcher(text.asText()).results())
                .map(match -> match.group(1)))
        .containsOnly(
            "sudo etcd-probe check",
            "sudo journalctl -u etcd-probe -n 20",
            "kubectl get --raw /readyz/etcd",
            "kubectl logs -n kube-system -l app.kubernetes.io/name=etcd-probe --prefix"
                + " --ignore-errors");
  }

  @Test
  void selectsEachKindOfProblem() {
    Pattern kind = Pattern.compile("kind=\"([^\"]+)\"");

    assertThat(
            Rules.all().stream()
                .flatMap(rule -> kind.matcher(rule.path("expr").asText()).results())
                .map(match -> match.group(1))
                .distinct())
        .containsExactlyInAnyOrderElementsOf(
            Stream.of(Problem.Kind.values()).map(Problem.Kind::key).toList());
  }

  @Test
  void alertmanagerPagesOnlyForCriticalAlerts() throws Exception {
    Require.programs("amtool");
    Path routes = Rules.DIRECTORY.resolve("alertmanager.yml");
    Tool.Result checked = Tool.run(List.of("amtool", "check-config", routes.toString()));
    assertThat(checked.status()).as(checked.output()).isZero();
    assertThat(
            Pattern.compile("Etcd\\w++(?!\\.)")
                .matcher(Files.readString(routes))
                .results()
                .map(MatchResult::group))
        .isNotEmpty()
        .isSubsetOf(names());

    List<JsonNode> alerts = new ArrayList<>(Rules.alerts());
    Yaml.read(Rules.TEST_NOTIFICATION).at("/groups/0/rules").forEach(alerts::add);
    for (JsonNode alert : alerts) {
      String name = "alertname=" + alert.path("alert").asText();
      String severity = alert.at("/labels/severity").asText();
      Tool.Result routed =
          Tool.run(
              List.of(
                  "amtool",
                  "config",
                  "routes",
                  "test",
                  "--config.file=" + routes,
                  name,
                  "severity=" + severity));
      assertThat(routed.output().lines().toList().getLast())
          .as(name)
          .isEqualTo(severity.equals("critical") ? "pager" : "tickets");
    }
  }

  /** vmalert stores a recorded series in the background, so the next rule would not find it. */
  @Test
  void recordsNoSeries() {
    assertThat(Rules.all()).isEqualTo(Rules.alerts());
  }

  private static Set<String> names() {
    Set<String> names = new TreeSet<>();
    Rules.alerts().forEach(alert -> names.add(alert.path("alert").asText()));
    return names;
  }
}
