package io.etcdprobe.lab.deploy;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads and tests the example Prometheus rule file. */
final class Rules {

  static final Path DIRECTORY = Path.of("../examples/prometheus");
  static final Path ALERTS = DIRECTORY.resolve("alerts.rules.yml");
  static final Path TEST_NOTIFICATION = DIRECTORY.resolve("test.rules.yml");
  static final Path TESTS = DIRECTORY.resolve("tests/alerts.test.yml");

  /** The matcher that each selector starts with. */
  static final String JOB = "job=\"control-plane-probe\"";

  /** Matches the parts of PromQL that select nothing: label lists, ranges, keywords and calls. */
  private static final String SYNTAX =
      "\\b(?:by|without|on|ignoring|group_left|group_right) ?\\([^)]*\\)|\\[[^]]*]|\"[^\"]*\"|#.*"
          + "|\\b(?:and|or|unless|bool|offset|\\d[\\w.]*)\\b|\\w+(?=\\(| by | without )";

  private static final Pattern TOKEN =
      Pattern.compile(SYNTAX + "|(?<selector>[\\w:]*\\{[^}]*}|[\\w:]+)");

  /** Matches a query in an annotation's template. */
  private static final Pattern QUERY = Pattern.compile("\\bquery +([\"`])(.*?)\\1");

  private Rules() {}

  /** Returns the selectors in the expressions and the templates of rule groups. */
  static List<String> selectors(JsonNode groups) {
    Stream<String> queries =
        Stream.concat(
                groups.findValues("annotations").stream(), groups.findValues("labels").stream())
            .flatMap(JsonNode::valueStream)
            .flatMap(template -> QUERY.matcher(template.asText()).results())
            .map(query -> query.group(2));
    return Stream.concat(groups.findValuesAsText("expr").stream(), queries)
        .flatMap(expression -> selectors(expression).stream())
        .toList();
  }

  /** Returns the selectors of an expression. Any word that is not known syntax counts as one. */
  static List<String> selectors(String expression) {
    return TOKEN
        .matcher(expression)
        .results()
        .flatMap(token -> Stream.ofNullable(token.group("selector")))
        .toList();
  }

  /** Returns all rules, in file order. */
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
