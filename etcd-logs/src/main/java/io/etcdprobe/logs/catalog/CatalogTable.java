package io.etcdprobe.logs.catalog;

import io.etcdprobe.core.common.text.HostCommand;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.incident.event.EventType;
import io.etcdprobe.core.incident.event.KnownError;
import io.etcdprobe.logs.catalog.ErrorEntry.Writer;
import io.etcdprobe.logs.catalog.LogMessage.Foreign;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The rows of {@code messages.txt}, in their order.
 *
 * @param causes the causes that the error in an event of each type may state
 */
record CatalogTable(
    List<LogMessage> messages, List<ErrorEntry> errors, Map<EventType, Set<Cause>> causes) {

  private static final int SHORTEST_BEGINNING = 5;
  private static final int LONGEST_BEGINNING = 16;
  private static final Set<String> KEYS =
      Set.of(
          "cause", "writer", "read", "fix", "run", "host", "etcdctl", "kubectl", "action", "source",
          "example", "fields", "foreign", "states");

  /**
   * Parses a table.
   *
   * @throws IllegalArgumentException if a row is invalid
   */
  static CatalogTable parse(String text) {
    CatalogTable table =
        new CatalogTable(new ArrayList<>(), new ArrayList<>(), new EnumMap<>(EventType.class));
    for (String line : split(text.replace("\n  ", " "), "\n")) {
      if (!line.isBlank() && !line.startsWith("#")) {
        try {
          table.add(split(line, " | "));
        } catch (IllegalArgumentException invalid) {
          throw new IllegalArgumentException(invalid.getMessage() + " in: " + line, invalid);
        }
      }
    }
    return table;
  }

  private void add(List<String> columns) {
    if (columns.size() < 3) {
      throw new IllegalArgumentException("expected a class, a text and a meaning");
    }
    Map<String, String> values = new HashMap<>();
    List<Step> fix = new ArrayList<>();
    List<String> examples = new ArrayList<>();
    for (String column : columns.subList(3, columns.size())) {
      String key = column.substring(0, Math.max(0, column.indexOf(": ")));
      if (!KEYS.contains(key)) {
        throw new IllegalArgumentException("unknown key");
      }
      String value = column.substring(key.length() + 2);
      switch (key) {
        case "example" -> examples.add(value);
        case "fix" -> fix.add(Step.of(value));
        case "run", "host", "etcdctl", "kubectl", "action" -> {
          if (fix.isEmpty() || !fix.getLast().command().isEmpty()) {
            throw new IllegalArgumentException(key + " must follow a fix");
          }
          fix.add(withCommand(fix.removeLast().text(), key, value.replace("\\|", "|")));
        }
        default -> values.put(key, value);
      }
    }
    Cause cause = values.containsKey("cause") ? constant(Cause.class, values.get("cause")) : null;
    Writer writer = constant(Writer.class, values.getOrDefault("writer", "any"));
    if (columns.getFirst().equals("event")) {
      causes.put(constant(EventType.class, columns.get(1)), causes(values.get("states")));
    } else if (!columns.getFirst().equals("error")) {
      messages.add(message(columns, values, cause, writer));
    } else if (cause == null || examples.isEmpty()) {
      throw new IllegalArgumentException("an error needs a cause and an example");
    } else {
      errors.add(
          new ErrorEntry(
              writer,
              Pattern.compile(columns.get(1), Pattern.CASE_INSENSITIVE),
              new KnownError(cause, columns.get(2), fix),
              examples,
              examples.stream().map(CatalogTable::beginning).toList()));
    }
  }

  private static LogMessage message(
      List<String> columns, Map<String, String> values, @Nullable Cause cause, Writer writer) {
    LogMessage.Kind kind = constant(LogMessage.Kind.class, columns.getFirst());
    List<String> text = split(columns.get(1), " + ");
    LineRule rule = rule(values.get("read"), text.getFirst());
    Foreign foreign =
        constant(
            Foreign.class,
            values.getOrDefault("foreign", kind == LogMessage.Kind.CLIENT ? "all" : "none"));
    List<String> fields = new ArrayList<>(LogMessage.COMMON_FIELDS);
    // A row with a condition needs the error to be found, and then shows only its own words.
    if (foreign == Foreign.ALL && text.size() == 1) {
      fields.remove("error");
    }
    if (rule.field() != null) {
      fields.add(rule.field());
    }
    if (values.containsKey("fields")) {
      fields.addAll(split(values.get("fields"), ", "));
    }
    return new LogMessage(
        kind,
        split(text.getFirst().replace("{}", "*"), "*"),
        text.size() > 1 ? text.get(1) : "",
        columns.get(2),
        cause,
        rule,
        writer == Writer.ETCD,
        foreign,
        fields);
  }

  private static Set<Cause> causes(@Nullable String list) {
    if (list == null) {
      throw new IllegalArgumentException("an event needs the causes that it states");
    }
    return list.equals("any")
        ? EnumSet.allOf(Cause.class)
        : split(list, ", ").stream()
            .map(key -> constant(Cause.class, key))
            .collect(Collectors.toSet());
  }

  /** Parses {@code READER [EVENT] [.FIELD]}. */
  private static LineRule rule(@Nullable String value, String text) {
    if (value == null) {
      return LineRule.NONE;
    }
    List<String> withField = split(value, " .");
    List<String> words = split(withField.getFirst(), " ");
    int mark = text.indexOf("{}");
    return new LineRule(
        constant(LineRule.Reader.class, words.getFirst()),
        words.size() > 1 ? constant(EventType.class, words.get(1)) : null,
        withField.size() > 1 ? withField.get(1) : null,
        mark < 0 ? null : text.substring(text.lastIndexOf('*', mark) + 1, mark));
  }

  private static <E extends Enum<E>> E constant(Class<E> type, String key) {
    return Enum.valueOf(type, key.toUpperCase(Locale.ROOT).replace('-', '_'));
  }

  /** Splits without a regular expression, because every command that reads a log waits for this. */
  private static List<String> split(String text, String separator) {
    List<String> parts = new ArrayList<>();
    int from = 0;
    for (int to = text.indexOf(separator); to >= 0; to = text.indexOf(separator, from)) {
      parts.add(text.substring(from, to));
      from = to + separator.length();
    }
    parts.add(text.substring(from));
    return parts;
  }

  private static Step withCommand(String text, String key, String value) {
    return switch (key) {
      case "etcdctl" -> Step.etcdctl(text, value);
      case "kubectl" -> Step.of(text).script(key).script(value);
      case "action" -> Step.of(text + ".").as(constant(Step.Action.class, value)).on("%");
      case "host" -> host(text, constant(HostCommand.class, value)).on("%");
      default -> Step.of(text).script(value).on("%");
    };
  }

  /** The last sentence introduces the command, and any others make sense without it. */
  private static Step host(String text, HostCommand command) {
    int end = text.lastIndexOf(". ");
    return end < 0
        ? Step.run(text, command)
        : Step.of(text.substring(0, end + 1)).then(Step.run(text.substring(end + 2), command));
  }

  private static String beginning(String example) {
    int end = 0;
    while (end < Math.min(example.length(), LONGEST_BEGINNING)
        && (end < SHORTEST_BEGINNING || !Character.isDigit(example.charAt(end)))
        && (end == 0 || example.charAt(end - 1) != '(')) {
      end++;
    }
    return example.substring(0, end);
  }
}
