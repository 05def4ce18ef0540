package io.etcdprobe.watch.peer;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import io.etcdprobe.core.common.json.Json;
import io.etcdprobe.core.watch.history.HistoryRecord;
import io.etcdprobe.core.watch.history.PeerView;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A view in JSON. Its records are parsed last, when its sender and its clock are known.
 *
 * @param memberId the ID of the sender's member in lowercase hexadecimal
 * @param clock the sender's time when it responded
 * @param time how far the records go, on the sender's clock
 * @param records the JSON of each record
 */
record ViewDocument(
    String clusterId,
    String memberId,
    Instant clock,
    Instant time,
    boolean more,
    List<byte[]> records) {

  static final String SCHEMA = "etcd-probe/view/v1";

  /** A larger record is skipped. It limits the memory that a peer can fill. */
  static final int MAX_RECORD_BYTES = 48 << 10;

  /** A record with more unreadable parts is skipped. */
  private static final int MAX_SKIPPED = 20;

  private static final List<String> KEYS =
      List.of("schema", "cluster_id", "member_id", "clock", "time", "more");

  /** Returns a view as JSON. */
  static String write(PeerView view, String memberId, Instant clock) {
    StringWriter text = new StringWriter();
    try (var json = Json.mapper().createGenerator(text)) {
      json.writeStartObject();
      json.writeStringField("schema", SCHEMA);
      json.writeStringField("cluster_id", view.clusterId());
      json.writeStringField("member_id", memberId);
      json.writeStringField("member", view.member());
      json.writeStringField("clock", clock.toString());
      json.writeStringField("time", view.time().toString());
      json.writeBooleanField("more", view.more());
      json.writeArrayFieldStart("records");
      for (HistoryRecord record : view.records()) {
        json.writePOJO(record);
      }
      json.writeEndArray();
      json.writeEndObject();
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
    return text + "\n";
  }

  /** Reads untrusted JSON. Returns empty if it is not a view in this version's format. */
  static Optional<ViewDocument> read(byte[] body) {
    Map<String, String> values = new HashMap<>();
    List<byte[]> records = new ArrayList<>();
    try (JsonParser json = Json.mapper().createParser(body)) {
      json.nextToken();
      for (String key = json.nextFieldName(); key != null; key = json.nextFieldName()) {
        if (json.nextToken() == JsonToken.START_ARRAY && key.equals("records")) {
          while (json.nextToken() != JsonToken.END_ARRAY) {
            int from = (int) json.currentTokenLocation().getByteOffset();
            int to = (int) json.skipChildren().currentLocation().getByteOffset();
            if (from < 0 || records.size() == PeerView.MAX_RECORDS) {
              return Optional.empty();
            }
            records.add(Arrays.copyOfRange(body, from, to - from > MAX_RECORD_BYTES ? from : to));
          }
        } else if (KEYS.contains(key)) {
          values.put(key, json.getText());
        }
        json.skipChildren();
      }
      return SCHEMA.equals(values.get("schema"))
          ? Optional.of(
              new ViewDocument(
                  values.getOrDefault("cluster_id", ""),
                  values.getOrDefault("member_id", ""),
                  Instant.parse(values.getOrDefault("clock", "")),
                  Instant.parse(values.getOrDefault("time", "")),
                  Boolean.parseBoolean(values.get("more")),
                  records))
          : Optional.empty();
    } catch (IOException | DateTimeException garbage) {
      return Optional.empty();
    }
  }

  /**
   * Returns the view with its times on our clock, and without what this version cannot read.
   *
   * @param member the sender's name in our member list
   * @param offset what to add to the sender's times
   */
  PeerView view(String member, Duration offset) {
    return new PeerView(
        clusterId,
        member,
        time.plus(offset),
        records.stream().flatMap(each -> record(each, offset).stream()).toList(),
        more);
  }

  /** Skips each finding, period or other list entry that has an unknown value. */
  private static Optional<HistoryRecord> record(byte[] json, Duration offset) {
    try {
      JsonNode tree = Json.mapper().readTree(json);
      for (int skipped = 0; tree.isObject() && skipped <= MAX_SKIPPED; skipped++) {
        try {
          return Optional.of(Json.shifting(offset).treeToValue(tree, HistoryRecord.class));
        } catch (JsonMappingException unknown) {
          List<JsonMappingException.Reference> path = unknown.getPath();
          if (path.size() < 2
              || !(tree.path(path.getFirst().getFieldName()) instanceof ArrayNode list)) {
            break;
          }
          list.remove(path.get(1).getIndex());
        }
      }
      return Optional.empty();
    } catch (IOException garbage) {
      return Optional.empty();
    }
  }
}
