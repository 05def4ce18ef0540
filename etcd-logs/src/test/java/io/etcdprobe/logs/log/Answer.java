package io.etcdprobe.logs.log;

import io.etcdprobe.core.incident.Culprit;
import io.etcdprobe.core.incident.Explanation;
import io.etcdprobe.core.incident.Incident;
import io.etcdprobe.core.incident.evidence.ProcessTotals;
import io.etcdprobe.core.timeline.Harm;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;
import java.util.StringJoiner;

/**
 * Summarizes the result of {@code explain} for assertions: the status, and the culprit and cause of
 * each incident.
 */
final class Answer {

  private Answer() {}

  private static EvidenceReader reader() {
    return new EvidenceReader(
        new EvidenceReader.Given(ZoneOffset.UTC, Long.MIN_VALUE, Long.MAX_VALUE, null));
  }

  static String of(List<Path> files) throws IOException {
    return text(explained(files));
  }

  static Explanation explained(List<Path> files) throws IOException {
    return read(files).explain("test");
  }

  static EvidenceReader read(List<Path> files) throws IOException {
    EvidenceReader reader = reader();
    for (Path file : files) {
      try (InputStream in = Files.newInputStream(file)) {
        reader.read(in, String.valueOf(file.getFileName()));
      }
    }
    return reader;
  }

  /** Returns the summary for a single log named {@code m1.log}. */
  static String of(String log) {
    return text(explained(log));
  }

  /** Returns the full explanation for a single log named {@code m1.log}. */
  static Explanation explained(String log) {
    EvidenceReader reader = reader();
    reader.read(new ByteArrayInputStream(log.getBytes(StandardCharsets.UTF_8)), "m1.log");
    return reader.explain("test");
  }

  static String text(Explanation explanation) {
    StringJoiner lines = new StringJoiner("\n");
    lines.add(explanation.status().key().toUpperCase(Locale.ROOT));
    explanation.incidents().forEach(incident -> lines.add(text(incident)));
    explanation.totals().stream().map(ProcessTotals::text).forEach(lines::add);
    return lines.toString();
  }

  private static String text(Incident incident) {
    Harm outage = incident.noQuorum().orElse(null);
    StringBuilder text =
        new StringBuilder(
            incident
                .culprit()
                .map((Culprit culprit) -> culprit.member() + ": " + culprit.cause().key())
                .orElse("nobody"));
    incident
        .culprit()
        .map(Culprit::alternative)
        .ifPresent(cause -> text.append(" or ").append(cause.key()));
    if (outage != null) {
      text.append(", no quorum without ").append(String.join(" and ", outage.members()));
    }
    if (incident.culprit().isEmpty()) {
      incident.missing().stream()
          .map(missing ->
              switch (missing.kind()) {
                case LOG, MEMBER_NAME ->
                    ", ask " + missing.members().getFirst().split("[ :]", -1)[0];
                case LEADER_LOG -> ", ask leader";
                case OTHER_LOG -> ", ask another";
                default -> "";
              })
          .forEach(text::append);
    }
    return text.toString();
  }
}
