package io.etcdprobe.watch.explain.input;

import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.io.JsonEOFException;
import io.etcdprobe.watch.explain.input.StoredLine.Taker;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;

/**
 * Finds the lines of logs in JSON of any shape: records one a line, one after the other over
 * several lines, in an array, or deep within the answer of a server. A record is an object of an
 * array, or one that stands alone. The member of its lines may be named before or behind them. Use
 * from one thread.
 */
public final class JsonExport {

  /** An answer of a store may have all lines of a member in one record. */
  private static final int KEPT_LINES = 2_000;

  private static final int BYTE_DIGITS = 3;

  private final JsonFactory factory = new JsonFactory();
  private final Taker taker;
  private long omitted;
  private long firstLine;

  /** Creates a reader that gives what it finds to the taker. */
  public JsonExport(Taker taker) {
    this.taker = taker;
  }

  /** {@code kubectl cluster-info dump} writes some lists first, and the logs behind them. */
  private static final Pattern CLUSTER_DUMP =
      Pattern.compile(
          "\\{\\s*(\"(apiVersion|metadata)\".{0,200})?\"kind\": *\"NodeList\"", Pattern.DOTALL);

  /**
   * Whether a file is JSON as a whole, by its beginning, and not a record a line. {@code [pod/x] }
   * and {@code {pod="x"} } stand before lines of text.
   */
  public static boolean begins(String head) {
    String text = head.stripLeading();
    if (CLUSTER_DUMP.matcher(text).lookingAt()) {
      return false;
    }
    String first = text.lines().findFirst().orElse("").strip();
    String inner = text.isEmpty() ? "" : text.substring(1).stripLeading();
    boolean whole =
        text.startsWith("[")
            ? inner.startsWith("{") || inner.startsWith("[")
            : text.startsWith("{") && inner.startsWith("\"") && !first.endsWith("}");
    return whole && !isBroken(text);
  }

  /** Whether a text goes on in the next line: a terminal or a mail program broke it. */
  private static boolean isBroken(String json) {
    boolean quoted = false;
    for (int i = 0; i < json.length(); i++) {
      char one = json.charAt(i);
      if (quoted && one == '\\') {
        i++;
      } else if (one == '"') {
        quoted = !quoted;
      } else if (quoted && one == '\n') {
        return true;
      }
    }
    return false;
  }

  /**
   * How many records had {@code null} where the line should be. {@code journalctl -o json} writes
   * so, without {@code --all}, if a line is longer than 4096 bytes.
   */
  public long omitted() {
    return omitted;
  }

  /**
   * Reads a stream to its end and leaves it open.
   *
   * @throws IOException if the stream fails, or is no JSON from some place on; what was before
   *     counts
   */
  public void read(InputStream in) throws IOException {
    firstLine = 1;
    try (JsonParser json = factory.createParser(in).disable(JsonParser.Feature.AUTO_CLOSE_SOURCE)) {
      values(json);
    } catch (JsonEOFException cut) {
      throw new IOException("the file ends in the middle of a record", cut);
    } catch (JacksonException broken) {
      JsonLocation at = broken.getLocation();
      throw new IOException(
          at == null ? "it is nested too deeply" : "line " + at.getLineNr() + " is not valid JSON",
          broken);
    }
  }

  /**
   * Reads JSON that is one line of a file. If it breaks off, what was before counts.
   *
   * @param number of the line, from 1
   */
  public void line(byte[] bytes, int from, int to, long number) throws IOException {
    firstLine = number;
    try (JsonParser json = factory.createParser(bytes, from, to - from)) {
      values(json);
    } catch (JacksonException cut) {
      // A long line that was cut, or text behind a brace.
    }
  }

  /** The member that a record names beside etcd's own fields; empty if it names none. */
  public static String member(byte[] record, int from, int to) throws IOException {
    String[] member = {""};
    new JsonExport(line -> member[0] = line.member()).line(record, from, to, 1);
    return member[0];
  }

  private void values(JsonParser json) throws IOException {
    StoredFields fields = new StoredFields("");
    try {
      while (json.nextToken() != null) {
        element(json, "", fields);
        fields.give(taker);
      }
    } finally {
      fields.give(taker);
    }
  }

  private long number(JsonParser json) {
    return firstLine + json.currentTokenLocation().getLineNr() - 1;
  }

  private void object(JsonParser json, StoredFields fields) throws IOException {
    long number = number(json);
    String key = "";
    try {
      while (json.nextToken() == JsonToken.FIELD_NAME) {
        String name = json.currentName();
        JsonToken token = json.nextToken();
        if (name.equals("value") && !key.isEmpty()) {
          fields.pair(key, plain(json), number);
          continue;
        }
        if (token == JsonToken.VALUE_STRING && (name.equals("key") || name.equals("field"))) {
          key = json.getText();
        }
        switch (token) {
          case START_OBJECT -> {
            StoredFields inner = new StoredFields(name);
            try {
              object(json, inner);
            } finally {
              fields.addAll(inner);
            }
          }
          case START_ARRAY -> array(json, name, fields);
          case VALUE_NULL -> {
            if (fields.meaning(name) == FieldMeaning.MESSAGE) {
              omitted++;
            }
          }
          case null -> {}
          default -> fields.add(name, json.getText(), token == JsonToken.VALUE_STRING, number);
        }
      }
    } finally {
      fields.end(number);
    }
  }

  /**
   * The value of a pair of {@code key} or {@code field} and {@code value}: a text, or what
   * OpenTelemetry writes, {@code {"stringValue":"m1"}}.
   */
  private static String plain(JsonParser json) throws IOException {
    if (json.currentToken() != JsonToken.START_OBJECT) {
      String text = json.currentToken().isScalarValue() ? json.getText() : "";
      json.skipChildren();
      return text;
    }
    String text = "";
    for (JsonToken token = json.nextToken();
        token != null && token != JsonToken.END_OBJECT;
        token = json.nextToken()) {
      text = text.isEmpty() && token.isScalarValue() ? json.getText() : text;
      json.skipChildren();
    }
    return text;
  }

  /**
   * An array holds records, or is a record itself: Loki writes {@code ["1661851157672000000",
   * "LINE"]}. Journald writes a line with control characters as an array of its bytes.
   */
  private void array(JsonParser json, String name, StoredFields fields) throws IOException {
    String time = "";
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    for (JsonToken token = json.nextToken();
        token != null && token != JsonToken.END_ARRAY;
        token = json.nextToken()) {
      switch (token) {
        case VALUE_NUMBER_INT -> {
          // Elasticsearch has times in milliseconds in its arrays, which fit no int.
          if (json.getTextLength() <= BYTE_DIGITS) {
            bytes.write(json.getIntValue());
          }
        }
        case VALUE_STRING -> {
          String text = json.getText();
          if (text.length() >= 10 && text.chars().allMatch(Character::isDigit)) {
            time = text;
          } else {
            fields.line(text, time, number(json));
          }
        }
        default -> element(json, name, fields);
      }
      if (fields.lines() > KEPT_LINES) {
        fields.give(taker);
      }
    }
    if (bytes.size() > 0 && fields.meaning(name) == FieldMeaning.MESSAGE) {
      fields.line(bytes.toString(StandardCharsets.UTF_8), "", number(json));
    }
  }

  private void element(JsonParser json, String name, StoredFields fields) throws IOException {
    boolean list = json.currentToken() == JsonToken.START_ARRAY;
    if (list || json.currentToken() == JsonToken.START_OBJECT) {
      StoredFields record = new StoredFields("");
      try {
        if (list) {
          array(json, name, record);
        } else {
          object(json, record);
        }
      } finally {
        if (record.isPair()) {
          fields.addAll(record);
        } else if (record.member().isEmpty()) {
          fields.takeLines(record);
        } else {
          record.give(taker);
        }
      }
    }
  }
}
