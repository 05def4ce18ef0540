package io.etcdprobe.logs.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.incident.Culprit;
import io.etcdprobe.core.incident.event.Event;
import io.etcdprobe.core.incident.event.KnownError;
import io.etcdprobe.core.kernel.KernelMessage;
import io.etcdprobe.logs.catalog.ErrorEntry;
import io.etcdprobe.logs.catalog.MessageCatalog;
import io.etcdprobe.watch.kernel.KernelTable;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks each entry of messages.txt. */
class KnownErrorsTest {

  private static final String COMPACTED =
      "Dec  1 06:%s:00 m1 etcd[812]: finished scheduled compaction at 4711 (took 1.2ms)\n";

  private static final String DISK_ERROR =
      "Dec  1 06:30:00 %s kernel: I/O error, dev sdc, sector 4812 op 0x1:(WRITE)\n";

  static Stream<Named<ErrorEntry>> entries() {
    return MessageCatalog.entries().stream()
        .map(entry -> Named.of(entry.pattern().pattern(), entry));
  }

  /** Returns an example error in every log format in which it can appear. */
  private static List<String> lines(ErrorEntry entry, String example) {
    String escaped = example.replace("\"", "\\\"");
    String zap =
        "{\"level\":\"fatal\",\"ts\":\"2026-12-01T06:30:00.100Z\",\"caller\":\"etcdmain/etcd.go:204\",\"msg\":\"discovery"
            + " failed\",\"error\":\""
            + escaped
            + "\"}";
    String capnslog = "2026-12-01 06:30:00.123456 C | etcdmain: " + example;
    return switch (entry.writer()) {
      case ANY -> List.of(zap, capnslog, capnslog.substring(20));
      case ETCD ->
          List.of(
              zap,
              capnslog,
              zap.substring(5),
              zap.substring(60),
              capnslog.substring(20),
              "Dec  1 06:30:00 m1 etcd[812]: " + example,
              example);
      case K3S ->
          List.of(
              "time=\"2026-12-01T06:30:00Z\" level=fatal msg=\"" + escaped + "\"",
              "Dec  1 06:30:00 m1 rke2[812]: time=\"2026-12-01T06:30:00Z\" level=fatal msg=\""
                  + escaped
                  + "\"");
    };
  }

  @ParameterizedTest
  @MethodSource("entries")
  void findsCauseAndAdviceForEachExampleErrorInEachLogFormat(ErrorEntry entry) {
    KnownError error = entry.error();
    for (String example : entry.examples()) {
      for (String line : lines(entry, example)) {
        assertThat(Answer.explained(line + "\n").incidents())
            .as(line)
            .singleElement()
            .satisfies(incident -> {
              Culprit culprit = incident.culprit().orElseThrow();
              assertThat(culprit.cause()).isEqualTo(error.cause());
              assertThat(culprit.advice()).isEqualTo(error.advice(culprit.member(), example));
              assertThat(culprit.evidence())
                  .extracting(Event::quote)
                  .anyMatch(quote -> entry.pattern().matcher(quote).find());
            });
      }
    }
  }

  @ParameterizedTest
  @MethodSource("entries")
  void hasShortAdviceInFullSentences(ErrorEntry entry) {
    List<Step> advice = entry.error().advice("control-plane-1");
    int lines = 0;
    int paragraph = 0;
    for (Step step : advice) {
      assertThat(step.text()).matches(step.command().isEmpty() ? "[^`]*\\." : "[^`]*[^.:`]");
      paragraph += step.text().length() + 1;
      if (!step.command().isEmpty()) {
        lines +=
            Math.ceilDiv(paragraph, 70)
                + Math.ceilDiv(String.join(" ", step.command()).length(), 70);
        paragraph = 0;
      }
    }
    lines += Math.ceilDiv(paragraph, 70);
    assertThat(lines).as("%s", advice).isLessThanOrEqualTo(9);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "corrupt",
        "checksum",
        "freepages",
        "certificate",
        "x509",
        "tls",
        "server.key",
        "discovery",
        "flag",
        "data-dir",
        "initial-cluster"
      })
  void ignoresWordsInFlagsAndPaths(String word) {
    String fatal = "2026-12-01 06:30:00.123456 C | etcdmain: %s\n";

    assertThat(Answer.of(fatal.formatted("flag provided but not defined: -no-" + word)))
        .endsWith(": configuration");
    assertThat(Answer.of(fatal.formatted("read /srv/" + word + ": is a directory")))
        .endsWith(": crashed");
  }

  @Test
  void quotesTheReasonAtTheEndOfALongError() {
    String line =
        "2026-12-01 06:30:00.123456 C | etcdmain: open /%s/db: input/output error\n"
            .formatted("long/".repeat(100));

    Event exit = Answer.explained(line).incidents().getFirst().events().getFirst();

    assertThat(exit.quote())
        .startsWith("open /long")
        .endsWith("input/output error")
        .hasSizeLessThan(300);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "listen tcp 192.0.2.1:80: bind: address already in use",
        "panic: page 812 already freed\n\ngoroutine 1 [running]:\n"
            + "containerd/vendor/go.etcd.io/bbolt.(*freelist).free()",
        "aller\":\"cmd/main.go:12\",\"msg\":\"failed to start\",\"error\":\"permission denied\"}",
        "Dec  1 06:30:00 m1 etcd[812]: member dir = /var/lib/etcd/member",
        "Dec  1 06:30:00 m1 kernel: I/O error, dev sr0, sector 0 op 0x0:(READ)",
        "Dec  1 06:30:00 m1 kernel: EXT4-fs (sda1): mounted filesystem with ordered data mode",
        "Dec  1 06:30:00 m1 backup[812]: I/O error, dev sda, sector 4812",
        "time=\"2026-12-01T06:30:00Z\" level=fatal msg=\"open /etc/app.yaml: permission denied\""
      })
  void ignoresSimilarButUnrelatedLines(String text) {
    assertThat(Answer.of(text + "\n")).isEqualTo("UNKNOWN");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "panic: freepages: failed to get all reachable pages (page 812: out of bounds: 400)",
        "panic: assertion failed: Page expected to be: 812, but self identifies as 0",
        "panic: invalid freelist page: 812, page type is leaf",
        "panic: page 812 already freed",
        "panic: 8e9e05c52164694d state.commit 4812 is out of range [4000, 4100]",
        "failed to read WAL, cannot be repaired: unexpected EOF"
      })
  void readsAPastedErrorWithoutStackTrace(String line) {
    assertThat(Answer.of(line + "\n")).endsWith(": data-damaged");
  }

  @Test
  void readsAPastedPanicWithEtcdsStackTrace() {
    assertThat(
            Answer.of(
                "panic: page 812 already freed\n\ngoroutine 1 [running]:\n"
                    + "go.etcd.io/bbolt.(*freelist).free()\n"))
        .endsWith(": data-damaged");
  }

  /**
   * etcd reports an invalid flag before it logs anything else. So the error itself must be
   * recognized as etcd's.
   */
  @Test
  void reportsInvalidFlagsAsConfigurationProblem() {
    String usage =
        "flag provided but not defined: -nope\nUsage:\n\n  etcd [flags]\n"
            + "  --flag\n".repeat(200);
    String conflict =
        "{\"level\":\"fatal\",\"ts\":1796106600.1,\"caller\":\"flags/flag.go:93\",\"msg\":\"conflicting"
            + " environment variable is shadowed by corresponding command-line flag\"}\n";

    assertThat(Answer.of(usage)).endsWith(": configuration");
    assertThat(Answer.of(conflict)).endsWith(": configuration");
  }

  @Test
  void readsWarningWhoseStartIsCutOff() {
    assertThat(Answer.of("al.go:805\",\"msg\":\"slow fdatasync\",\"took\":\"2.5s\"}\n"))
        .endsWith(": disk-stall");
  }

  @ParameterizedTest
  @ValueSource(strings = {"m1", "worker-7"})
  void ignoresKernelDiskErrorWhileEtcdIsHealthy(String host) {
    String log = COMPACTED.formatted("25") + DISK_ERROR.formatted(host) + COMPACTED.formatted("35");

    assertThat(Answer.of(log)).isEqualTo("QUIET");
    assertThat(Answer.explained(log).members()).hasSize(1);
  }

  static Stream<String> kernelErrors() {
    return KernelTable.rows().stream()
        .filter(row -> row.kind().ofStorage() && row.kind() != KernelMessage.Kind.DELAYED)
        .flatMap(row -> row.examples().stream());
  }

  @ParameterizedTest
  @MethodSource("kernelErrors")
  void findsEachStorageErrorOfTheKernelInEachLogFormat(String example) {
    for (String prefix :
        List.of(
            "Dec  1 06:30:00 m1 kernel: ",
            "Dec  1 06:30:00 m1 kernel: [ 4812.123456] ",
            "[Tue Dec  1 06:30:00 2026] ",
            "[ 4812.123456] ",
            "m1: kern:     err: [2026-12-01T06:30:00.123456789Z]: ")) {
      assertThat(Answer.explained(prefix + example + "\n").incidents())
          .as(prefix)
          .singleElement()
          .satisfies(incident -> {
            Culprit culprit = incident.culprit().orElseThrow();
            assertThat(culprit.cause()).isEqualTo(Cause.DISK_ERROR);
            assertThat(culprit.evidence().getFirst().error()).isPresent();
          });
    }
  }

  @Test
  void addsADiskErrorToTheEvidenceOfAStall() {
    String stall = "Dec  1 06:%s m1 etcd[812]: sync duration of 2.5s, expected less than 1s\n";
    String log = stall.formatted("29:58") + DISK_ERROR.formatted("m1") + stall.formatted("30:03");

    Culprit culprit = Answer.explained(log).incidents().getFirst().culprit().orElseThrow();

    assertThat(culprit.cause()).isEqualTo(Cause.DISK_STALL);
    assertThat(culprit.evidence())
        .extracting(Event::quote)
        .anyMatch(quote -> quote.contains("dev sdc"));
  }
}
