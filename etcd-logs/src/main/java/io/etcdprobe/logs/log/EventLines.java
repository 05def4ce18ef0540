package io.etcdprobe.logs.log;

import com.fasterxml.jackson.databind.JsonNode;
import io.etcdprobe.core.common.json.StoredJson;
import io.etcdprobe.core.common.json.StoredJson.UnreadableException;
import io.etcdprobe.core.finding.FindingEvent;
import io.etcdprobe.core.finding.ProtectionEvent;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.watch.history.SavedEvents;
import io.etcdprobe.watch.history.SkippedRecords;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads the JSON lines of a sidecar or of {@code watch} in one file. Not thread-safe. */
final class EventLines {

  private static final Pattern SCHEMA =
      Pattern.compile("\\{\"schema\":\"(etcd-probe/(event|protection|watch|sidecar)/)");

  private final SavedEvents history;
  private SkippedRecords skipped = SkippedRecords.NONE;
  private long understood;

  EventLines(SavedEvents history) {
    this.history = history;
    history.nextFile();
  }

  /** Reads a line that begins with a {@code schema} key. Other documents are ignored. */
  void read(String line) {
    Matcher type = SCHEMA.matcher(line);
    if (!type.lookingAt()) {
      return;
    }
    try {
      byte[] bytes = line.getBytes(StandardCharsets.UTF_8);
      JsonNode tree = StoredJson.parse(bytes, 0, bytes.length);
      String schema = type.group(1) + "v1";
      switch (type.group(2)) {
        case "event" -> history.add(StoredJson.read(tree, schema, FindingEvent.class));
        case "protection" -> history.add(StoredJson.read(tree, schema, ProtectionEvent.class));
        default -> history.add(StoredJson.read(tree, schema, WatchReport.class));
      }
      understood++;
    } catch (UnreadableException | IllegalArgumentException | DateTimeException unreadable) {
      skipped = skipped.and(unreadable);
    }
  }

  /** Returns the number of lines that were read. */
  long understood() {
    return understood;
  }

  /** Returns whether the file has no such line, not even an unreadable one. */
  boolean isEmpty() {
    return understood == 0 && skipped.equals(SkippedRecords.NONE);
  }

  /** Describes the lines that could not be read, or returns null if there are none. */
  @Nullable String problem() {
    return understood > 0 && history.isFull()
        ? "has over " + SavedEvents.MAX_ENTRIES + " events. Remove its oldest lines"
        : skipped.describe("has");
  }
}
