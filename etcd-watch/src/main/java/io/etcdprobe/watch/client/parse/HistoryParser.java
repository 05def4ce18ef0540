package io.etcdprobe.watch.client.parse;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.etcdprobe.core.common.json.StoredJson;
import io.etcdprobe.core.common.json.StoredJson.UnreadableException;
import io.etcdprobe.core.watch.history.History;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.Comparator;

/** Reads a history document in any layout that etcd-probe has written (decision 0103). */
public final class HistoryParser {

  /** The value of the {@code schema} key. */
  public static final String SCHEMA = "etcd-probe/history/v1";

  private HistoryParser() {}

  /** Converts a document to a history. An older layout is migrated in the given tree. */
  public static History parse(JsonNode tree) throws UnreadableException {
    if (tree instanceof ObjectNode document
        && document.has("incidents")
        && !document.has("records")
        && document.path("schema").asText(SCHEMA).equals(SCHEMA)) {
      try {
        migrateIncidents(document);
      } catch (DateTimeException | UnsupportedOperationException invalid) {
        throw new UnreadableException(false);
      }
    }
    return StoredJson.read(tree, SCHEMA, History.class);
  }

  /** The first layout had incidents, which are records without periods. */
  private static void migrateIncidents(ObjectNode document) throws UnreadableException {
    for (JsonNode interval : document.path("intervals")) {
      long tested = interval.path("write_ns").valueStream().mapToLong(JsonNode::asLong).sum();
      interval.withObject("").put("tested_ns", tested);
    }
    for (JsonNode incident : document.path("incidents")) {
      Instant to =
          incident
              .path("findings")
              .valueStream()
              .map(each -> Instant.parse(each.path("to").asText()))
              .max(Comparator.naturalOrder())
              .orElseThrow(() -> new UnreadableException(false));
      incident.withObject("").put("to", to.toString()).putArray("periods");
      for (JsonNode finding : incident.findValues("finding")) {
        // Findings no longer name keys, which a history must not hold.
        if (finding.at("/culprit/kind").asText().equals("keys")) {
          finding.withObject("").remove("culprit");
        }
      }
    }
    document.set("records", document.remove("incidents"));
  }
}
