package io.etcdprobe.watch.kernel;

import io.etcdprobe.core.kernel.KernelMessage.Kind;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Looks up the kernel's messages in {@code kernel.txt}, whose header describes the columns. */
public final class KernelTable {

  private static final Set<String> KEYS = Set.of("fix", "disk", "level", "source", "example");

  /** The groups of a pattern that name what a line is about. */
  private static final List<String> SUBJECTS = List.of("device", "interface", "process");

  /** The least urgent level of an error, KERN_ERR. A lower number is more urgent. */
  public static final int ERROR = 3;

  private static final List<Row> ROWS = parse();

  /**
   * A type of message.
   *
   * @param meaning a clause, with {@code %} for the subject
   * @param fix what to do; empty if the message names no cause
   * @param ofDisk whether the fix is only for a local disk
   * @param onlyErrors whether the row needs a line whose level is {@link #ERROR} or worse
   */
  public record Row(
      Kind kind,
      Pattern pattern,
      String meaning,
      String fix,
      boolean ofDisk,
      boolean onlyErrors,
      List<String> examples) {}

  /**
   * A row that matches a line.
   *
   * @param type "device", "interface" or "process"; empty if the line is about the whole node
   * @param subject the name of what the line is about, or empty
   */
  public record Match(Row row, String type, String subject) {

    /** Returns a clause that says what happened. */
    public String meaning() {
      return row.meaning.replace("%", subject);
    }
  }

  private KernelTable() {}

  /** Returns all rows. */
  public static List<Row> rows() {
    return ROWS;
  }

  /**
   * Returns the rows that match a message, in their order.
   *
   * @param error whether the line is known to have the level of an error
   */
  public static List<Match> find(String message, boolean error) {
    List<Match> found = new ArrayList<>();
    for (Row row : ROWS) {
      Matcher text = row.pattern.matcher(message);
      if ((error || !row.onlyErrors) && text.lookingAt()) {
        Optional<String> type =
            SUBJECTS.stream().filter(row.pattern.namedGroups()::containsKey).findFirst();
        found.add(new Match(row, type.orElse(""), type.map(text::group).orElse("")));
      }
    }
    return found;
  }

  private static List<Row> parse() {
    try (InputStream in = KernelTable.class.getResourceAsStream("kernel.txt")) {
      return new String(Objects.requireNonNull(in).readAllBytes(), StandardCharsets.UTF_8)
          .replace("\n  ", " ")
          .lines()
          .filter(line -> !line.isBlank() && !line.startsWith("#"))
          .map(line -> row(List.of(line.split(" \\| ", -1))))
          .toList();
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  private static Row row(List<String> columns) {
    Map<String, String> values = new HashMap<>();
    List<String> examples = new ArrayList<>();
    for (String column : columns.subList(3, columns.size())) {
      String[] pair = column.split(": ", 2);
      if (pair.length < 2 || !KEYS.contains(pair[0])) {
        throw new IllegalArgumentException("unknown key in: " + column);
      }
      values.put(pair[0], pair[1]);
      if (pair[0].equals("example")) {
        examples.add(pair[1]);
      }
    }
    return new Row(
        Kind.valueOf(columns.getFirst().toUpperCase(Locale.ROOT)),
        Pattern.compile(columns.get(1)),
        columns.get(2),
        values.getOrDefault("disk", values.getOrDefault("fix", "")),
        values.containsKey("disk"),
        values.containsKey("level"),
        List.copyOf(examples));
  }
}
