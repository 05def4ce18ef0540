package io.etcdprobe.lab.trial;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.etcdprobe.cli.Main;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.lab.campaign.Answer;
import io.etcdprobe.testing.Sweeps;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/**
 * Replays each {@code check} that was recorded on three kubeadm nodes, and judges it as {@code
 * judge} in lab/e2e/score.py judged the live run.
 */
class TrialReplayTest {

  private static final ObjectMapper JSON = new ObjectMapper();

  /** The statuses, by exit status. */
  private static final List<String> STATUSES = List.of("ok", "warning", "critical", "unknown");

  /**
   * A line of {@code truth.jsonl}.
   *
   * @param known what the recording is known to get wrong
   * @param status the statuses that are right
   * @param members the members that had the fault; empty if there was none
   * @param named whether one of them must be named, with one of the causes
   * @param causes a pattern for the right causes
   * @param symptoms a pattern for causes that any fault can have on these members
   * @param consequences a pattern for causes that any other member can show
   * @param culprit the pod that the screen must name; null if there is none
   */
  record Truth(
      String recording,
      List<String> known,
      List<String> status,
      List<String> members,
      boolean named,
      String causes,
      String symptoms,
      String consequences,
      @Nullable String culprit) {}

  private record Claim(String member, String cause) {}

  private record Run(String out, int exit) {}

  @TestFactory
  List<DynamicTest> hasTheRightStatusMemberAndCause() throws IOException {
    List<DynamicTest> tests = new ArrayList<>();
    try (Stream<Path> trials = Files.list(Path.of("trials"))) {
      for (Path trial : trials.sorted().toList()) {
        for (String line : Files.readAllLines(trial.resolve("truth.jsonl"))) {
          Truth truth = JSON.readValue(line, Truth.class);
          Path recording = trial.resolve(truth.recording());
          tests.add(DynamicTest.dynamicTest(recording.toString(), () -> judge(recording, truth)));
        }
      }
    }
    assertThat(tests).isNotEmpty();
    return Sweeps.sample(tests, 4);
  }

  private static void judge(Path recording, Truth truth) throws IOException {
    Run run = replay(recording, "json");
    List<Claim> claims = claims(JSON.readTree(run.out()));
    String status = STATUSES.get(run.exit());

    List<String> wrong = new ArrayList<>();
    if (!truth.status().contains(status)) {
      wrong.add("status");
    }
    if (!truth.members().isEmpty()) {
      wrong.addAll(wrongClaims(claims, truth));
    }
    String culprit = truth.culprit();
    if (culprit != null && !replay(recording, "text").out().contains(culprit)) {
      wrong.add("culprit");
    }

    assertThat(wrong)
        .as(
            "what is wrong in %s: %s %s. If it is fixed, remove it from \"known\" in truth.jsonl",
            recording, status, claims)
        .isEqualTo(truth.known());
  }

  private static List<String> wrongClaims(List<Claim> claims, Truth truth) {
    List<String> causes = new ArrayList<>();
    boolean blamesAnother = false;
    for (Claim claim : claims) {
      if (truth.members().contains(claim.member())) {
        causes.add(claim.cause());
      } else if (!claim.member().equals(Finding.CLUSTER)) {
        blamesAnother |= !claim.cause().matches(truth.consequences());
      }
    }
    List<String> wrong = new ArrayList<>();
    if (blamesAnother || (truth.named() && causes.isEmpty())) {
      wrong.add("member");
    }
    if (causes.stream().anyMatch(cause -> !cause.matches(truth.causes() + "|" + truth.symptoms()))
        || (truth.named() && causes.stream().noneMatch(cause -> cause.matches(truth.causes())))) {
      wrong.add("cause");
    }
    return wrong;
  }

  private static List<Claim> claims(JsonNode result) {
    List<Claim> claims = new ArrayList<>();
    for (JsonNode finding :
        result.path(result.hasNonNull("watch") ? "watch" : "summary").path("findings")) {
      if (!finding.path("severity").asText().equals("info")) {
        claims.add(new Claim(finding.path("member").asText(), finding.path("cause").asText()));
      }
    }
    for (JsonNode each : Answer.earlier(result)) {
      if (each.hasNonNull("cause")) {
        claims.add(new Claim(each.path("member").asText(), each.path("cause").asText()));
      }
      if (each.at("/harm/kind").asText().equals("no-quorum")) {
        claims.add(new Claim(Finding.CLUSTER, "no-quorum"));
      }
    }
    return claims;
  }

  private static Run replay(Path recording, String format) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    ByteArrayOutputStream err = new ByteArrayOutputStream();
    int exit =
        Main.run(
            new String[] {"check", "--replay=" + recording, "--format=" + format},
            new PrintStream(out, true, UTF_8),
            new PrintStream(err, true, UTF_8));
    assertThat(err.toString(UTF_8))
        .as("check reads more than was recorded. Run: sudo lab/run e2e trials --record")
        .doesNotContain(recording.toString());
    return new Run(out.toString(UTF_8), exit);
  }
}
