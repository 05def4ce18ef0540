package io.etcdprobe.lab.path;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Describes a fault on a network path, and the results that the {@code preflight} command must
 * report for this fault.
 */
final class PathScenario {

  /**
   * The expected result of one check.
   *
   * @param from the member that sent the probes
   * @param to the member that was probed
   * @param check the name of the check
   * @param status the expected status, or several accepted statuses separated by {@code |}
   * @param reason a pattern that must occur in the check's reason
   */
  record Expected(String from, String to, String check, String status, Pattern reason) {

    /** Returns whether the result of a network check has the expected status and reason. */
    boolean matches(JsonNode result) {
      return List.of(status.split("\\|")).contains(result.at("/status").asText())
          && reason.matcher(result.at("/reason").asText()).find();
    }
  }

  final String name;
  final List<String> lines = new ArrayList<>();
  final List<Expected> expected = new ArrayList<>();
  final List<String> touched = new ArrayList<>();
  String members = "a=10.99.1.2,b=10.99.2.2";
  String flapping = "";
  boolean alone;
  List<String> options = List.of("--duration=4s");

  private PathScenario(String name) {
    this.name = name;
  }

  static PathScenario of(String name) {
    return new PathScenario(name);
  }

  /** Adds an nftables rule for the packets that the router forwards. */
  PathScenario rule(String rule) {
    return router("nft 'add rule inet paths through " + rule + "'");
  }

  /** Adds a shell command to run on the router. */
  PathScenario router(String line) {
    lines.add("r " + line);
    return this;
  }

  /** Adds a shell command to run on a host. */
  PathScenario host(String name, String line) {
    lines.add(name + " " + line);
    return this;
  }

  /** Sets an nftables rule that is active for 0.7s out of every 3s. */
  PathScenario flapping(String rule) {
    flapping = rule;
    return this;
  }

  /**
   * Marks this scenario to run alone, not in parallel with others. On a busy host, its check would
   * give no clear result.
   */
  PathScenario alone() {
    alone = true;
    return this;
  }

  PathScenario members(String text) {
    members = text;
    return this;
  }

  PathScenario options(String... words) {
    options = List.of(words);
    return this;
  }

  /**
   * Adds an expected result for one network check. The result applies to packets that host {@code
   * from} sends to host {@code to}.
   */
  PathScenario expect(String from, String to, String check, String status, String reason) {
    expected.add(new Expected(from, to, check, status, Pattern.compile(reason)));
    return this;
  }

  /**
   * Allows the given checks to report problems too, because the fault can affect them as a side
   * effect.
   */
  PathScenario touching(String... checks) {
    touched.addAll(List.of(checks));
    return this;
  }

  @Override
  public String toString() {
    return name;
  }
}
