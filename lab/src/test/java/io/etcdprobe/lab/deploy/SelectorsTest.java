package io.etcdprobe.lab.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Any target can export our metric names, so only the job tells a sidecar from a stranger. */
class SelectorsTest {

  @Test
  void findsSelectorsWithAndWithoutNamesAndMatchers() {
    assertThat(
            Rules.selectors(
                "max by (job) (rate(a:b[5m] offset 1h)) < on (job) group_left () 5 + c{d=\"e\"}"
                    + " or {f=\"g\"} unless label_replace(order, \"h\", \"\") # comment"))
        .containsExactly("a:b", "c{d=\"e\"}", "{f=\"g\"}", "order");
  }

  @Test
  void everySelectorOfTheRulesHasOurJob() {
    assertThat(Rules.selectors(Yaml.read(Rules.ALERTS).path("groups")))
        .isNotEmpty()
        .allSatisfy(selector -> assertThat(selector).contains("{" + Rules.JOB));
  }

  @Test
  void chartHasTheSameRules() {
    assertThat(Helm.CHART.resolve("files/alerts.rules.yml")).hasSameTextualContentAs(Rules.ALERTS);
  }

  @Test
  void onlyAnAlertOfTheSameJobAndNamespaceInhibitsAnother() {
    assertThat(Yaml.read(Rules.DIRECTORY.resolve("alertmanager.yml")).path("inhibit_rules"))
        .isNotEmpty()
        .allSatisfy(rule ->
            assertThat(rule.path("equal")).map(JsonNode::asText).contains("job", "namespace"));
  }

  @Test
  void valuesForKubePrometheusStackStartWithOurRoutesAndInhibitions() {
    JsonNode ours = Yaml.read(Rules.DIRECTORY.resolve("alertmanager.yml"));
    JsonNode stack =
        Yaml.read(Rules.DIRECTORY.resolve("kube-prometheus-stack.yaml")).at("/alertmanager/config");

    for (String list : List.of("/route/routes", "/inhibit_rules")) {
      assertThat(stack.at(list)).startsWith(ours.at(list).valueStream().toArray(JsonNode[]::new));
    }
    assertThat(stack.path("receivers").findValuesAsText("name"))
        .containsAll(stack.path("route").findValuesAsText("receiver"));
  }

  @Test
  void dashboardShowsOneJobAndStartsWithOurs() {
    JsonNode dashboard = Yaml.read(Path.of("../examples/grafana/etcd-probe.json"));

    assertThat(dashboard.findValuesAsText("expr"))
        .flatMap(expression -> Rules.selectors(expression))
        .isNotEmpty()
        .allSatisfy(selector -> assertThat(selector).contains("{job=\"$job\""));
    assertThat(dashboard.at("/templating/list"))
        .filteredOn(variable -> variable.path("name").asText().equals("job"))
        .map(variable -> variable.at("/current/value").asText())
        .containsExactly("control-plane-probe");
  }
}
