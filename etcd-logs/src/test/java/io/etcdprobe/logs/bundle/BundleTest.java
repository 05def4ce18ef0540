package io.etcdprobe.logs.bundle;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.incident.Explanation;
import io.etcdprobe.logs.log.EvidenceReader;
import io.etcdprobe.testing.Sweep;
import io.etcdprobe.watch.compress.Archives;
import io.etcdprobe.watch.compress.Decompression;
import io.etcdprobe.watch.discovery.LogSource;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class BundleTest {

  private static final Path LOGS = Path.of("src/test/resources/io/etcdprobe/logs/log");

  /** Matches metrics, exports of log stores, and excerpts that were changed by pasting them. */
  private static final Pattern NOT_FROM_A_NODE =
      Pattern.compile(
          "/native/|/exports/|/formats/(?!docker-json|var-log)|/(04|08|12|25|32|35|41|44|45|46|48|49)-");

  @TempDir Path history;

  static List<String> logs() throws IOException {
    try (Stream<Path> files = Files.walk(Path.of(System.getProperty("logs", LOGS.toString())))) {
      return files
          .filter(Files::isRegularFile)
          .map(Path::toString)
          .filter(name -> !name.matches(".*(README.md|truth.txt|output.txt)"))
          .filter(name -> Boolean.getBoolean("all") || !NOT_FROM_A_NODE.matcher(name).find())
          .filter(file -> !file.endsWith(".tar.gz"))
          .sorted()
          .toList();
    }
  }

  @Sweep
  @ParameterizedTest
  @MethodSource("logs")
  void explainGivesTheSameVerdictForTheBundleOfALog(String file) throws Exception {
    Path log = Path.of(file);
    String name = "/var/log/" + log.getFileName();
    String original = verdict(Files.readAllBytes(log), name, new Pseudonyms());
    Pseudonyms pseudonyms = new Pseudonyms();
    Bundle plain = new Bundle(null);
    Bundle redacted = new Bundle(pseudonyms);
    new Collector(plain).log(new LogSource.OpenFile(log, name));
    new Collector(redacted).log(new LogSource.OpenFile(log, name));
    byte[] archive = write(redacted, "{}");

    assertThat(verdict(write(plain, "{}"), "case.tgz", new Pseudonyms()))
        .as(file)
        .isEqualTo(original);
    assertThat(verdict(archive, "case.tgz", new Pseudonyms()))
        .as("redacted " + file)
        .isEqualTo(verdict(Files.readAllBytes(log), name, pseudonyms));
  }

  /**
   * Returns the status, and the time, elections, culprit, cause and confidence of each incident.
   */
  private static String verdict(byte[] content, String name, Pseudonyms names) {
    EvidenceReader reader =
        new EvidenceReader(
            new EvidenceReader.Given(ZoneOffset.UTC, Long.MIN_VALUE, Long.MAX_VALUE, null));
    reader.read(new ByteArrayInputStream(content), name);
    Explanation explanation = reader.explain("");
    List<Object> parts = new ArrayList<>(List.of(explanation.status()));
    explanation
        .incidents()
        .forEach(incident -> {
          parts.addAll(List.of(incident.time(), incident.status(), incident.elections()));
          incident
              .culprit()
              .ifPresent(culprit ->
                  parts.addAll(
                      List.of(
                          names.substitutes().isEmpty()
                              ? culprit.member()
                              : names.replace(culprit.member()),
                          culprit.cause(),
                          culprit.confidence())));
        });
    return parts.toString();
  }

  @Test
  void hidesKeysUsersAndHoldersInResultsAndInTheHistory() throws Exception {
    Files.writeString(
        history.resolve("incident-20261229T031502Z.json"),
        """
        {"culprit":{"keys":{"name":"orders/hush"}},"text":"Most written: orders/hush: 9 writes/s"}
        {"a line that was cut off, hush
        """);
    Files.writeString(history.resolve("hush.json"), "{}");
    Files.writeString(history.resolve("incident-20261229T031502Z.trace.gz"), "hush");
    Files.createSymbolicLink(
        history.resolve("latency-2026-12-29.jsonl"), history.resolve("hush.json"));
    Bundle bundle = new Bundle(null);
    new Collector(bundle).history(history);

    Map<String, String> files =
        files(
            write(
                bundle,
                """
                {"requests":[{"keys":"pods/hush/*","user":"hush"}],"held":{"holder":"hush"},\
                "headline":"4 lists of pods/hush/* were slow while orders/hush grew"}\
                """));

    assertThat(files.toString()).doesNotContain("hush").contains("4 lists of pods/*", "is damaged");
    assertThat(files.keySet()).filteredOn(name -> name.contains("history/")).hasSize(1);
  }

  @Test
  void replacesAMemberThatOnlyTheHistoryNames() throws Exception {
    Files.writeString(
        history.resolve("latency-2026-12-29.jsonl"),
        "{\"intervals\":[{\"members\":{\"old_cp\":{\"count\":1}}}]}");
    Bundle bundle = new Bundle(new Pseudonyms());
    new Collector(bundle).history(history);

    assertThat(files(write(bundle, "{}")).toString()).contains("{\"member-1\":{\"count\":1}}");
  }

  @Test
  void replacesNamesAndAddressesButNotPortsLoopbackOrTimes() {
    String text =
        "cp1=https://cp1.prod.acme.io:2380 etcd-cp1 CP1 cp10 10.1.2.3:2379 [fd00::1]:2380 10.1.2.3."
            + " valid for lb.acme.com, not db7 127.0.0.1 [::1]:1 06:30:00.1 3.5.30 go.etcd.io/etcd";
    Pseudonyms pseudonyms = new Pseudonyms();
    pseudonyms.learn(text);

    assertThat(pseudonyms.replace(text))
        .isEqualTo(
            "member-1=https://member-1.domain-2:2380 etcd-member-1 member-1 cp10 198.18.0.1:2379"
                + " [2001:db8::0:2]:2380 198.18.0.1. valid for host-2.domain-1, not host-1"
                + " 127.0.0.1 [::1]:1 06:30:00.1 3.5.30 go.etcd.io/etcd");
  }

  private static byte[] write(Bundle bundle, String result) throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    bundle.write(result, json -> json, "panic: not a log", Instant.EPOCH, out);
    return out.toByteArray();
  }

  private static Map<String, String> files(byte[] archive) throws IOException {
    Map<String, String> files = new TreeMap<>();
    Archives.readTar(
        Decompression.open(new ByteArrayInputStream(archive), 0),
        (name, content) -> {
          try {
            files.put(name, new String(content.readAllBytes(), UTF_8));
          } catch (IOException failed) {
            throw new UncheckedIOException(failed);
          }
        });
    return files;
  }
}
