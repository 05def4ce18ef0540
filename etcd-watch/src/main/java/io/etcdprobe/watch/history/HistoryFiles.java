package io.etcdprobe.watch.history;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.etcdprobe.core.common.json.Json;
import io.etcdprobe.core.common.json.StoredJson;
import io.etcdprobe.core.common.json.StoredJson.UnreadableException;
import io.etcdprobe.core.watch.heatmap.Heatmap;
import io.etcdprobe.core.watch.history.History;
import io.etcdprobe.core.watch.history.HistoryInterval;
import io.etcdprobe.core.watch.history.HistoryRecord;
import io.etcdprobe.core.watch.history.HistoryRecorder;
import io.etcdprobe.core.watch.history.Roster;
import io.etcdprobe.fsync.host.ForeignFiles;
import io.etcdprobe.watch.client.parse.HistoryParser;
import io.etcdprobe.watch.trace.TraceReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The files of a history. Each line of a JSON file is a {@link History} with one record, so a
 * damaged line costs only that record. Reading needs no lock, because lines are only appended and
 * incidents are replaced atomically. Every method can block on a hanging disk.
 *
 * @param directory the directory that holds the files
 */
public record HistoryFiles(Path directory) {

  /** The size at which a day's latencies are no longer saved. Seven members need about 300 kB. */
  static final long DAY_BYTES = 1_500_000;

  /** The most days that are read, which is twice what a sidecar keeps. */
  private static final int MAX_DAYS = 16;

  /** The size of the largest incident that is saved. A typical one has 3 kB. */
  static final long INCIDENT_BYTES = 40_000;

  /** Matches the names of the files with latencies. The group is the date. */
  static final Pattern LATENCY = Pattern.compile("latency-([0-9]{4}-[0-9]{2}-[0-9]{2})\\.jsonl");

  /** Matches the names of an incident's files. The groups are the ID and the extension. */
  static final Pattern INCIDENT =
      Pattern.compile("incident-(" + HistoryRecord.ID + ")\\.(json|json\\.new|trace\\.gz)");

  /** Matches a boot ID and whether the sidecar was stopped. A new file is empty. */
  private static final Pattern BOOT = Pattern.compile("([\\w-]{36}\n(stopped\n)?)?");

  /**
   * The content of a directory.
   *
   * @param history all records, of any age and cluster
   * @param skipped the lines and files that could not be used
   */
  public record Content(History history, SkippedRecords skipped) {}

  private record Line(String schema, @JsonUnwrapped History history) {}

  /** Returns the file with an incident's trace, which may not exist. */
  public Path trace(String incidentId) {
    return directory.resolve("incident-" + incidentId + ".trace.gz");
  }

  Path incident(String incidentId) {
    return directory.resolve("incident-" + incidentId + ".json");
  }

  Path roster() {
    return directory.resolve("members");
  }

  Path boot() {
    return directory.resolve("boot");
  }

  /** Returns the saved member list, or null if there is none or it is unreadable. */
  @Nullable Roster readRoster() {
    try {
      return parseRoster(bytes(roster()));
    } catch (IOException missingOrUnreadable) {
      return null;
    }
  }

  private static Roster parseRoster(byte[] bytes) throws UnreadableException {
    Roster saved = StoredJson.read(bytes, Roster.class);
    if (!saved.usable()) {
      throw new UnreadableException(false);
    }
    return saved;
  }

  /**
   * Returns what this version cannot read in one of the files, which may not exist. Of a trace,
   * only the version is checked.
   */
  SkippedRecords unreadable(Path file) {
    try {
      if (!Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
        return SkippedRecords.NONE;
      } else if (file.equals(roster())) {
        parseRoster(bytes(file));
      } else if (file.equals(boot())) {
        if (!BOOT.matcher(new String(bytes(file), StandardCharsets.UTF_8)).matches()) {
          throw new UnreadableException(false);
        }
      } else if (holdsRecords(String.valueOf(file.getFileName()))) {
        return parse(bytes(file), SkippedRecords.NONE, _ -> {});
      } else if (TraceReader.isNewer(file)) {
        throw new UnreadableException(true);
      }
      return SkippedRecords.NONE;
    } catch (IOException unreadable) {
      return SkippedRecords.NONE.and(unreadable);
    }
  }

  /** Returns whether a file has the name of a day's latencies or of an incident's record. */
  public static boolean holdsRecords(String fileName) {
    return LATENCY.matcher(fileName).matches()
        || (INCIDENT.matcher(fileName).matches() && fileName.endsWith(".json"));
  }

  Path latency(Instant time) {
    return directory.resolve("latency-" + LocalDate.ofInstant(time, ZoneOffset.UTC) + ".jsonl");
  }

  /**
   * Returns the history's files, sorted by name. Links and other files in the directory are
   * ignored.
   *
   * @throws IOException if the directory cannot be read
   */
  public List<Path> list() throws IOException {
    return ForeignFiles.list(directory).stream()
        .filter(file -> matcher(LATENCY, file).matches() || matcher(INCIDENT, file).matches())
        .sorted()
        .toList();
  }

  /** Returns the trace files that exist, by incident ID. */
  public Map<String, Path> traces() throws IOException {
    Map<String, Path> traces = new HashMap<>();
    for (Path file : list()) {
      String id = traceId(String.valueOf(file.getFileName()));
      if (id != null) {
        traces.put(id, file.toAbsolutePath());
      }
    }
    return Map.copyOf(traces);
  }

  /** Returns the ID of the incident whose trace a file is, or null if it is another file. */
  public static @Nullable String traceId(String fileName) {
    Matcher name = INCIDENT.matcher(fileName);
    return name.matches() && fileName.endsWith(".gz") ? name.group(1) : null;
  }

  static Matcher matcher(Pattern pattern, Path file) {
    return pattern.matcher(String.valueOf(file.getFileName()));
  }

  /**
   * Reads all records. Only those of the last day keep their histograms.
   *
   * @throws IOException if the directory cannot be read, or a file is not readable by this user
   */
  public Content read(Instant now) throws IOException {
    List<HistoryInterval> intervals = new ArrayList<>();
    List<HistoryRecord> records = new ArrayList<>();
    Instant yesterday = now.minus(Heatmap.DAY);
    Consumer<History> collect =
        part -> {
          for (HistoryInterval each : part.intervals()) {
            intervals.add(each.to().isBefore(yesterday) ? each.withoutCounts() : each);
          }
          records.addAll(part.records());
        };
    SkippedRecords skipped = SkippedRecords.NONE;
    for (Path file :
        Stream.concat(newest(".json", 3 * HistoryRecorder.MAX_RECORDS), newest(".jsonl", MAX_DAYS))
            .toList()) {
      try {
        skipped = parse(bytes(file), skipped, collect);
      } catch (NoSuchFileException deleted) {
        // The sidecar has just deleted it.
      } catch (AccessDeniedException denied) {
        throw denied;
      } catch (IOException unreadable) {
        skipped = skipped.and(unreadable);
      }
    }
    return new Content(new History(now, intervals, records), skipped);
  }

  private static byte[] bytes(Path file) throws IOException {
    return ForeignFiles.read(
        file, (int) (file.toString().endsWith(".jsonl") ? DAY_BYTES : INCIDENT_BYTES));
  }

  /** Passes on each readable line, and returns the given counts plus the other lines. */
  private static SkippedRecords parse(
      byte[] bytes, SkippedRecords before, Consumer<History> parts) {
    SkippedRecords skipped = before;
    for (int from = 0, to; from < bytes.length; from = to + 1) {
      to = endOfLine(bytes, from);
      try {
        if (to > from) {
          parts.accept(HistoryParser.parse(StoredJson.parse(bytes, from, to)));
        }
      } catch (UnreadableException unreadable) {
        skipped = skipped.and(unreadable);
      }
    }
    return skipped;
  }

  private Stream<Path> newest(String extension, int count) throws IOException {
    return list().reversed().stream()
        .filter(file -> file.toString().endsWith(extension))
        .limit(count);
  }

  private static int endOfLine(byte[] bytes, int from) {
    int end = from;
    while (end < bytes.length && bytes[end] != '\n') {
      end++;
    }
    return end;
  }

  /** Returns a history as a line of JSON in UTF-8, with its line feed. */
  static byte[] line(History part) throws IOException {
    return (Json.mapper().writeValueAsString(new Line(HistoryParser.SCHEMA, part)) + "\n")
        .getBytes(StandardCharsets.UTF_8);
  }
}
