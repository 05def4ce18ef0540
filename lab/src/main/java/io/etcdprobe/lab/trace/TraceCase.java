package io.etcdprobe.lab.trace;

import io.etcdprobe.core.common.timing.StallRanking;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Protection;
import io.etcdprobe.core.finding.ProtectionEvent;
import io.etcdprobe.core.watch.protect.ProtectionState;
import io.etcdprobe.core.watch.protect.Protector;
import io.etcdprobe.core.watch.protect.Situation;
import io.etcdprobe.core.watch.protect.SituationReader;
import io.etcdprobe.lab.score.WatchdogLine;
import io.etcdprobe.lab.score.WatchdogReport;
import io.etcdprobe.watch.trace.Replay;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Pairs a trace with its {@code .txt} file. A trace is a recording of the data that the {@code
 * watch} command collected.
 *
 * <p>A line of dashes divides the {@code .txt} file into two parts. The first part describes the
 * real faults. The second part lists the findings and mistakes of the last accepted replay.
 *
 * @param trace the trace file, named {@code NAME.trace}. A compressed file has the additional
 *     suffix {@code .xz} or {@code .gz}.
 */
public record TraceCase(Path trace) {

  private static final Pattern SUFFIX = Pattern.compile("\\.trace(\\.xz|\\.gz)?$");
  private static final String DASHES = "----\n";
  private static final Pattern NUMBER = Pattern.compile("[0-9.]+");

  /** Returns the recorded traces in a directory, sorted by name. */
  public static List<TraceCase> in(Path directory) throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files
          .filter(file -> SUFFIX.matcher(file.toString()).find())
          .sorted()
          .map(TraceCase::new)
          .toList();
    }
  }

  /** Returns the file name without its suffixes. */
  public String name() {
    return SUFFIX.matcher(trace.getFileName().toString()).replaceFirst("");
  }

  /**
   * Returns the path of the trace's {@code .txt} file, which may not exist. The file describes the
   * real faults and lists the expected findings.
   */
  public Path textFile() {
    return trace.resolveSibling(name() + ".txt");
  }

  /** Returns the expected text of the {@link Outcome}, or null if none has been saved yet. */
  public @Nullable String expected() throws IOException {
    String[] parts = parts();
    return parts.length > 1 ? parts[1] : null;
  }

  /** Returns the {@linkplain Outcome#mistakes mistakes} in the saved outcome. */
  public List<String> knownMistakes() throws IOException {
    return Objects.requireNonNullElse(expected(), "")
        .lines()
        .filter(line -> line.matches("(MISSED|WRONG|FALSE) .*"))
        .toList();
  }

  /**
   * Saves the outcome as the expected result in the trace's {@code .txt} file. Only the text below
   * the line of dashes is replaced. The text above that line describes the real faults and does not
   * change.
   */
  public void expect(Outcome outcome) throws IOException {
    Files.writeString(textFile(), parts()[0].strip() + "\n" + DASHES + outcome.text());
  }

  /**
   * Runs the detection rules on the trace and compares their findings with what really happened.
   */
  public Outcome replay() throws IOException {
    GroundTruth truth;
    try {
      truth = GroundTruth.parse(parts()[0]);
    } catch (IllegalArgumentException malformed) {
      throw new IOException(textFile() + ": " + malformed.getMessage(), malformed);
    }
    List<WatchdogLine> reports = new ArrayList<>();
    Map<String, Finding> examples = new TreeMap<>();
    Protector protector = new Protector(Protection.Mode.DRY_RUN, ProtectionState.EMPTY);
    Map<Long, Outcome.Move> moves = new TreeMap<>();
    try (Replay replay = new Replay(trace)) {
      for (Replay.Step step = replay.next(); step != null; step = replay.next()) {
        reports.add(new WatchdogLine(step.elapsedNanos(), WatchdogReport.of(step.report())));
        // The command "can-stop --hold" can temporarily block leadership transfers. A trace does
        // not record this, so assume that transfers were allowed.
        Instant now = Instant.EPOCH.plusNanos(step.elapsedNanos());
        protector.update(
            SituationReader.read(
                step.evaluation(),
                now,
                Situation.Hold.NONE,
                step.availability(),
                StallRanking.NONE),
            null);
        for (ProtectionEvent event : protector.report().events()) {
          if (event.event() == ProtectionEvent.Kind.WOULD_MOVE) {
            String target = Objects.requireNonNull(event.target());
            moves.putIfAbsent(
                event.sequence(), new Outcome.Move(step.elapsedNanos(), event.member(), target));
          }
        }
        for (Finding found : step.report().findings()) {
          examples.putIfAbsent(
              NUMBER.matcher(found.text() + found.impact() + found.advice()).replaceAll(""), found);
        }
      }
    }
    return Outcome.of(
        name(), truth, reports, List.copyOf(examples.values()), List.copyOf(moves.values()));
  }

  private String[] parts() throws IOException {
    return (Files.exists(textFile()) ? Files.readString(textFile()) : "").split(DASHES, 2);
  }

  @Override
  public String toString() {
    return name();
  }
}
