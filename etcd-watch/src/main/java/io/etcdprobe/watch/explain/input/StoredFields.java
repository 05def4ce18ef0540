package io.etcdprobe.watch.explain.input;

import com.fasterxml.jackson.core.io.JsonStringEncoder;
import io.etcdprobe.watch.explain.input.StoredLine.Taker;
import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The fields of one record of a log store, in whatever order they come: the lines that are in it,
 * and whose they are. Some stores take zap's JSON apart and keep {@code level}, {@code msg} and the
 * rest as fields of their own; these are put together again.
 */
final class StoredFields {

  /** More come from garbage only. */
  private static final int MOST_NAMES = 10_000;

  private static final int MOST_FIELDS = 200;

  /** No line of etcd is shorter. */
  private static final int SHORTEST = 8;

  /** Azure has these in a field that is called the source. */
  private static final List<String> OUTPUTS = List.of("stderr", "stdout");

  private static final Pattern PORT = Pattern.compile(":\\d+$");

  private static final Map<String, FieldMeaning> MEANINGS = new ConcurrentHashMap<>();

  private record Text(String text, String time, long number) {}

  /** A field as zap may have written it. */
  private record Own(String name, String value, boolean quoted) {}

  private final String name;
  private final List<Text> lines = new ArrayList<>();
  private final List<Own> own = new ArrayList<>();

  /** The first field of each meaning that is not empty. */
  private final Map<FieldMeaning, String> known = new EnumMap<>(FieldMeaning.class);

  private boolean ofEtcd;
  private boolean pair;

  /**
   * @param name of the object that has the fields; empty for a whole record
   */
  StoredFields(String name) {
    this.name = name;
  }

  /** What a field of this record is for. */
  FieldMeaning meaning(String field) {
    String path = name.isEmpty() ? field : name + '.' + field;
    FieldMeaning known = MEANINGS.get(path);
    if (known == null) {
      known = FieldMeaning.of(name, field);
      if (MEANINGS.size() < MOST_NAMES) {
        MEANINGS.put(path, known);
      }
    }
    return known;
  }

  /**
   * Takes a field.
   *
   * @param quoted whether it is a text, not a number or the like
   * @param number of the line in the file
   */
  void add(String field, String value, boolean quoted, long number) {
    FieldMeaning meaning = meaning(field);
    boolean output = meaning == FieldMeaning.STREAM && OUTPUTS.contains(value);
    if (!value.isEmpty() && !output && !isOfEtcd(field, value)) {
      known.putIfAbsent(meaning, value);
    }
    if (meaning == FieldMeaning.MESSAGE) {
      line(value, "", number);
    } else if (meaning == FieldMeaning.OTHER && mayBeLine(value)) {
      line(value, "", number);
    } else {
      ofEtcd |= value.contains("etcd");
    }
    if (own.size() < MOST_FIELDS) {
      own.add(new Own(field, value, quoted));
    }
  }

  /** Takes a field whose name and value are fields of their own, {@code key} and {@code value}. */
  void pair(String key, String value, long number) {
    pair = true;
    add(key, value, true, number);
  }

  /** Whether it is one such field, and no record. */
  boolean isPair() {
    return pair;
  }

  /**
   * Whether a field that looks like a store's is etcd's own: the host of a URL with its port, or a
   * file in the data directory.
   */
  private static boolean isOfEtcd(String field, String value) {
    return (field.equals("host") && PORT.matcher(value).find())
        || (field.equals("filename") && value.indexOf('/') < 0 && !value.endsWith(".log"));
  }

  /** Takes what may be a line, or several. */
  void line(String text, String at, long number) {
    if (text.indexOf('\n') < 0) {
      if (text.length() >= SHORTEST) {
        lines.add(new Text(text, at, number));
      }
    } else {
      text.lines()
          .filter(line -> line.length() >= SHORTEST)
          .forEach(line -> lines.add(new Text(line, at, number)));
    }
  }

  /** Whether a text has what only lines of etcd have, whatever the field is called. */
  private static boolean mayBeLine(String text) {
    return text.length() > 40
        && (text.startsWith("{\"level\"") || text.contains(" | ") || text.startsWith("raft2"));
  }

  /** Puts the fields together, if they are those of one line of zap. */
  void end(long number) {
    String level = "";
    String at = "";
    String message = "";
    boolean caller = false;
    for (Own each : own) {
      switch (each.name) {
        case "level" -> level = each.value;
        case "ts" -> at = each.value;
        case "msg" -> message = each.value;
        case "caller" -> caller = true;
        default -> {}
      }
    }
    if (message.isEmpty() && caller) {
      // Some builds of etcd give zap's keys other names.
      message = first("message");
      level = level.isEmpty() ? first("severity") : level;
      at = at.isEmpty() ? first("timestamp", "time", "@timestamp") : at;
    }
    if (message.isEmpty() || !(caller || (!level.isEmpty() && !at.isEmpty()))) {
      own.clear();
      return;
    }
    StringBuilder line = new StringBuilder(400);
    JsonStringEncoder encoder = JsonStringEncoder.getInstance();
    line.append("{\"level\":\"");
    encoder.quoteAsString(level, line);
    line.append("\",\"ts\":\"");
    encoder.quoteAsString(at, line);
    line.append('"');
    append(line, encoder, "logger");
    line.append(",\"msg\":\"");
    encoder.quoteAsString(message, line);
    line.append('"');
    for (Own each : own) {
      if (!List.of("level", "ts", "logger", "msg").contains(each.name)) {
        append(line, encoder, each);
      }
    }
    String whole = line.append('}').toString();
    String text = message;
    lines.removeIf(other -> other.text.equals(text));
    lines.add(new Text(whole, "", number));
    own.clear();
  }

  /** The value of the first of these fields that there is; empty without one. */
  private String first(String... names) {
    return Stream.of(names)
        .flatMap(wanted -> own.stream().filter(each -> each.name.equals(wanted)))
        .map(Own::value)
        .findFirst()
        .orElse("");
  }

  private void append(StringBuilder line, JsonStringEncoder encoder, String field) {
    own.stream()
        .filter(each -> each.name.equals(field))
        .findFirst()
        .ifPresent(each -> append(line, encoder, each));
  }

  private static void append(StringBuilder line, JsonStringEncoder encoder, Own field) {
    line.append(",\"");
    encoder.quoteAsString(field.name, line);
    line.append("\":");
    if (field.quoted) {
      line.append('"');
      encoder.quoteAsString(field.value, line);
      line.append('"');
    } else {
      line.append(field.value);
    }
  }

  /** Takes what an object within this record has. */
  void addAll(StoredFields inner) {
    takeLines(inner);
    inner.known.forEach(known::putIfAbsent);
    ofEtcd |= inner.ofEtcd;
  }

  /** Takes only the lines: their member must be named elsewhere in this record. */
  void takeLines(StoredFields inner) {
    for (Text each : inner.lines) {
      lines.add(
          each.time.isEmpty()
              ? new Text(each.text, inner.known(FieldMeaning.TIME), each.number)
              : each);
    }
    inner.lines.clear();
  }

  int lines() {
    return lines.size();
  }

  private String known(FieldMeaning meaning) {
    return known.getOrDefault(meaning, "");
  }

  /** The writer of the lines; empty if no field names it. */
  String member() {
    if (known.containsKey(FieldMeaning.POD)) {
      return known(FieldMeaning.POD);
    }
    String host = known(FieldMeaning.HOST);
    String container = known(FieldMeaning.CONTAINER);
    String name = container.startsWith("/") ? container.substring(1) : container;
    boolean onlyThere = name.isEmpty() || name.equals("etcd");
    String where = onlyThere ? host : host.isEmpty() ? name : host + ' ' + name;
    return where.isEmpty() ? known(FieldMeaning.STREAM) : where;
  }

  /** Gives the lines away. */
  void give(Taker taker) throws IOException {
    if (!lines.isEmpty()) {
      String member = member();
      for (Text each : lines) {
        taker.line(
            new StoredLine(
                each.text,
                member,
                each.time.isEmpty() ? known(FieldMeaning.TIME) : each.time,
                ofEtcd,
                each.number));
      }
      lines.clear();
    }
  }
}
