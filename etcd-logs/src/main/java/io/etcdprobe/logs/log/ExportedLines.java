package io.etcdprobe.logs.log;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.csv.CsvFactory;
import com.fasterxml.jackson.dataformat.csv.CsvParser;
import com.fasterxml.jackson.dataformat.csv.CsvSchema;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Turns the CSV or JSON export of a log store into one JSON line for each entry, as a log collector
 * would write it. It holds one element of the export's outermost list in memory.
 */
final class ExportedLines {

  private final ObjectMapper json = new ObjectMapper();
  private final Consumer<String> handler;

  ExportedLines(Consumer<String> handler) {
    this.handler = handler;
  }

  /**
   * Reads an export to its end.
   *
   * @throws IOException if it is damaged. The entries before that are delivered first
   */
  void read(InputStream in, Exports.Form form) throws IOException {
    // A spreadsheet may have saved another encoding, which matters only to the names of keys.
    InputStreamReader text = new InputStreamReader(in, StandardCharsets.UTF_8);
    try (JsonParser parser = form.csv() ? csv(text, form) : json.createParser(text)) {
      if (form.csv()) {
        rows(parser, form.header());
      }
      while (parser.nextToken() != null) {
        entries(withoutLists(parser), json.createObjectNode());
      }
    } catch (JsonProcessingException damaged) {
      String where =
          damaged.getLocation() == null ? "" : " at line " + damaged.getLocation().getLineNr();
      throw new IOException("it is truncated or damaged" + where, damaged);
    }
  }

  private static JsonParser csv(InputStreamReader text, Exports.Form form) throws IOException {
    CsvParser parser = new CsvFactory().createParser(text);
    parser.setSchema(CsvSchema.emptySchema().withColumnSeparator(form.separator()));
    return parser;
  }

  private void rows(JsonParser parser, int header) throws IOException {
    List<String> columns = List.of();
    for (int number = 0; parser.nextToken() != null; number++) {
      List<String> cells = new ArrayList<>();
      while (parser.nextToken() == JsonToken.VALUE_STRING) {
        cells.add(parser.getText());
      }
      if (number <= header) {
        columns = cells;
        continue;
      }
      ObjectNode row = json.createObjectNode();
      for (int i = 0; i < cells.size(); i++) {
        row.put(i < columns.size() ? columns.get(i) : "column" + i, cells.get(i));
      }
      write(row);
    }
  }

  /** Writes the entries in the lists of a value, and returns the rest of it. */
  private JsonNode withoutLists(JsonParser parser) throws IOException {
    if (parser.isExpectedStartObjectToken()) {
      ObjectNode rest = json.createObjectNode();
      for (String name = parser.nextFieldName(); name != null; name = parser.nextFieldName()) {
        parser.nextToken();
        rest.set(name, withoutLists(parser));
      }
      return rest;
    }
    if (!parser.isExpectedStartArrayToken()) {
      return json.readTree(parser);
    }
    ArrayNode rest = json.createArrayNode();
    while (parser.nextToken() != JsonToken.END_ARRAY) {
      JsonNode element = json.readTree(parser);
      if (element.isContainerNode()) {
        entries(element, json.createObjectNode());
      } else {
        rest.add(element);
      }
    }
    return rest;
  }

  /** The labels are those of the Loki stream around the value, which name its member. */
  private void entries(JsonNode value, ObjectNode labels) {
    if (value.isTextual() && value.asText().contains(" ")) {
      write(labels.deepCopy().put("log", value.asText()));
    } else if (value.isObject() && !hasList(value)) {
      // One that has no entry is passed on too, so that its lines count as unread.
      write(value);
    } else if (value.path(0).has("field")) {
      // CloudWatch Insights lists the fields of one entry.
      ObjectNode entry = json.createObjectNode();
      value.forEach(each -> entry.set(each.path("field").asText(), each.get("value")));
      write(entry);
    } else if (value.isContainerNode()) {
      ObjectNode more =
          value.get("stream") instanceof ObjectNode stream ? stream : labels.deepCopy();
      if (value.path(0).asText().matches("\\d{19}")) {
        more.put("time", value.path(0).asText());
      }
      value.forEach(each -> entries(each, more));
    }
  }

  private static boolean hasList(JsonNode value) {
    return value
        .valueStream()
        .anyMatch(each -> each.isArray() ? each.path(0).isContainerNode() : hasList(each));
  }

  private void write(JsonNode entry) {
    handler.accept(entry.toString());
  }
}
