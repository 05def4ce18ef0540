package io.etcdprobe.lab.deploy;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Reads and tests the example Prometheus rule file. */
final class Rules {

  static final Path DIRECTORY = Path.of("../examples/prometheus");
  static final Path ALERTS = DIRECTORY.resolve("alerts.rules.yml");
  static final Path TESTS = DIRECTORY.resolve("tests/alerts.test.yml");

  private Rules() {}

  /** Returns the recording and alerting rules, in file order. */
  static List<JsonNode> all() {
    List<JsonNode> rules = new ArrayList<>();
    Yaml.read(ALERTS).path("groups").forEach(group -> group.path("rules").forEach(rules::add));
    return rules;
  }

  /** Returns the alerting rules. */
  static List<JsonNode> alerts() {
    return all().stream().filter(rule -> rule.has("alert")).toList();
  }

  /**
   * Runs a promtool rule test file.
   *
   * @param memory an in-memory directory for promtool's databases, so that their fsync calls do not
   *     wait for a busy disk
   */
  static Tool.Result test(PrometheusRelease release, Path tests, Path memory) throws Exception {
    ProcessBuilder builder =
        new ProcessBuilder(release.promtool(), "test", "rules", tests.toString())
            .redirectErrorStream(true);
    builder.environment().put("TMPDIR", memory.toString());
    // promtool allocates heavily, so raise GOGC to avoid constant garbage collection.
    builder.environment().put("GOGC", "800");
    return Tool.run(builder);
  }
}
