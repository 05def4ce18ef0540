package io.etcdprobe.lab.campaign;

import com.fasterxml.jackson.databind.JsonNode;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Finding;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * What a command said.
 *
 * @param command check, watch or can-stop
 * @param exit the exit status
 * @param status the status or verdict in the JSON, or "unknown" if there is none
 * @param claims the warnings that name a member or a cause
 * @param text what it printed for people
 */
public record Answer(
    String command,
    double from,
    double to,
    int exit,
    String status,
    List<Claim> claims,
    String text) {

  /**
   * A warning.
   *
   * @param member a member's name, or "cluster"
   * @param present whether it is about the present, and not about an earlier time
   */
  public record Claim(String member, Cause cause, boolean critical, boolean present) {}

  /** Returns the status in a command's JSON. */
  public static String status(JsonNode json) {
    return json.path(json.has("verdict") ? "verdict" : "status").asText("unknown");
  }

  /** Returns the warnings in the JSON of {@code check} or {@code watch}. */
  public static List<Claim> claims(JsonNode json) {
    List<Claim> claims = new ArrayList<>();
    for (JsonNode finding : (json.has("watch") ? json.path("watch") : json).path("findings")) {
      String severity = finding.path("severity").asText();
      if (!severity.equals("info")) {
        claims.add(claim(finding, severity.equals("critical"), true));
      }
    }
    earlier(json).stream()
        .filter(each -> each.hasNonNull("cause"))
        .forEach(each -> claims.add(claim(each, false, false)));
    return claims;
  }

  /**
   * Returns the incidents and counts that the JSON of {@code check} warns of beside its findings.
   */
  public static List<JsonNode> earlier(JsonNode json) {
    return Stream.of(
            json.at("/earlier/ongoing").valueStream(),
            json.at("/earlier/incidents")
                .valueStream()
                .filter(each -> each.path("status_afterward").asText().equals("warning")),
            json.at("/earlier/counts")
                .valueStream()
                .filter(each -> each.path("status").asText().equals("warning")))
        .flatMap(each -> each)
        .toList();
  }

  private static Claim claim(JsonNode json, boolean critical, boolean present) {
    return new Claim(
        json.path("member").asText(Finding.CLUSTER),
        Cause.of(json.path("cause").asText()).orElseThrow(),
        critical,
        present);
  }

  /** Returns whether a replay of the command's recording gives one answer, as the live run did. */
  boolean replayable() {
    return !command.equals("watch");
  }

  boolean warns() {
    return status.equals("warning") || status.equals("critical");
  }
}
