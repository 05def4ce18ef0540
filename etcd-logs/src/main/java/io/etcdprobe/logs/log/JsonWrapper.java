package io.etcdprobe.logs.log;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.LocalDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * A JSON line that has a log line in one of its fields, as Docker, {@code journalctl -o json} and
 * log collectors write it. The other fields may name the writer.
 */
final class JsonWrapper {

  /** The names of the field that holds the log line, as {@link #key} returns them. */
  static final List<String> MESSAGE =
      List.of("log", "message", "line", "logentry", "raw", "content", "textpayload", "body", "msg");

  private static final List<String> TIME =
      List.of(
          "sourcerealtimetimestamp",
          "realtimetimestamp",
          "timestamp",
          "time",
          "timegenerated",
          "date");
  private static final List<String> POD = List.of("podname", "pod");
  private static final List<String> HOST =
      List.of(
          "hostname",
          "nodename",
          "computer",
          "host",
          "node",
          "instance",
          "logstreamname",
          "logstream");
  private static final List<String> CONTAINER = List.of("containername");
  private static final Pattern PORT = Pattern.compile(":\\d+$");
  private static final DateTimeFormatter KIBANA =
      DateTimeFormatter.ofPattern("MMM d, uuuu @ HH:mm:ss.SSS", Locale.US);
  private static final DateTimeFormatter ISO =
      DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSS", Locale.ROOT);
  private static final JsonFactory JSON = new JsonFactory();

  private final Map<String, String> fields = new LinkedHashMap<>();

  /** Reads the fields of an object and of its nested objects, as far as the line is valid JSON. */
  static JsonWrapper of(String line) {
    JsonWrapper wrapper = new JsonWrapper();
    try (JsonParser json = JSON.createParser(line)) {
      json.nextToken();
      while (!json.getParsingContext().inRoot() && json.nextToken() != null) {
        JsonToken token = json.currentToken();
        if (token == JsonToken.START_ARRAY) {
          wrapper.add(json.currentName(), bytes(json));
        } else if (token.isScalarValue() && token != JsonToken.VALUE_NULL) {
          wrapper.add(json.currentName(), json.getText());
        }
      }
    } catch (IOException cutOff) {
      // Keep the fields before the cut.
    }
    return wrapper;
  }

  /** Reads an array. Journald writes a line with control characters as an array of bytes. */
  private static String bytes(JsonParser json) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    while (json.nextToken() != JsonToken.END_ARRAY) {
      if (json.currentToken() == JsonToken.VALUE_NUMBER_INT && json.getTextLength() <= 3) {
        bytes.write(json.getIntValue());
      }
      json.skipChildren();
    }
    return bytes.toString(StandardCharsets.UTF_8);
  }

  /** Adds a field, unless it is etcd's own {@code host} field, which includes a port. */
  void add(String name, String value) {
    if (!value.isEmpty() && !(name.equals("host") && PORT.matcher(value).find())) {
      fields.putIfAbsent(key(name), value);
    }
  }

  /** Returns the same key for the spellings of a name, such as {@code k8s.pod_name} and PodName. */
  static String key(String name) {
    String key = name.toLowerCase(Locale.ROOT).replace(".name", "name");
    return key.substring(key.lastIndexOf('.') + 1).replace("_", "").replace("@", "");
  }

  /** Returns the wrapped text, which may have several lines. It is empty if there is none. */
  String message() {
    for (String value : fields.values()) {
      // etcd's formats are recognized in a field with any name.
      if (value.startsWith(LineDecoder.ZAP) || LineDecoder.isCapnslog(value)) {
        return value;
      }
    }
    return first(MESSAGE);
  }

  /** Returns when the line was written, or an empty string if no field says so. */
  String time() {
    String time = first(TIME);
    try {
      return time.contains(" @ ") ? LocalDateTime.parse(time, KIBANA).format(ISO) : time;
    } catch (DateTimeParseException unknown) {
      return "";
    }
  }

  /** Returns the pod, or else the host and container. It is empty if no field names them. */
  String member() {
    String pod = first(POD);
    String container = first(CONTAINER).replace("/", "");
    return pod.isEmpty()
        ? (first(HOST) + (container.equals("etcd") ? "" : " " + container)).strip()
        : pod;
  }

  /** Returns whether a field other than the message names etcd, such as the systemd unit. */
  boolean namesEtcd() {
    return fields.entrySet().stream()
        .anyMatch(field -> !MESSAGE.contains(field.getKey()) && field.getValue().contains("etcd"));
  }

  private String first(List<String> keys) {
    for (String key : keys) {
      String value = fields.get(key);
      if (value != null) {
        return value;
      }
    }
    return "";
  }
}
