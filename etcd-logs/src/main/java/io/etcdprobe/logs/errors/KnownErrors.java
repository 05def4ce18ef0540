package io.etcdprobe.logs.errors;

import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.explain.event.EventStore;
import io.etcdprobe.core.explain.event.EventType;
import io.etcdprobe.core.explain.event.KnownError;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.logs.errors.ErrorEntry.Writer;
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
import java.util.regex.Pattern;

/**
 * Looks up errors in {@code known-errors.txt}. A lookup is slow because it runs regular
 * expressions. Callers therefore filter out ordinary lines first, for example with the {@linkplain
 * #beginnings prefixes of the known errors}.
 */
public final class KnownErrors {

  private static final int SHORTEST_BEGINNING = 5;
  private static final int LONGEST_BEGINNING = 16;

  private static final Set<String> KEYS =
      Set.of("writer", "pattern", "cause", "meaning", "fix", "run", "source", "example");

  /**
   * The event types that quote an error message from the log. That message may identify the cause
   * of the event.
   */
  private static final Set<EventType> QUOTING =
      Set.of(
          EventType.DIED,
          EventType.CERTIFICATE_REFUSED,
          EventType.DISTRUSTED,
          EventType.DATA_DAMAGED,
          EventType.NAME_UNRESOLVED,
          EventType.OTHER_CLUSTER,
          EventType.STORAGE_ERROR);

  private static final Pattern NUMBER = Pattern.compile("\\d+");

  private static final List<ErrorEntry> ENTRIES = parse(resource());

  private KnownErrors() {}

  /** Returns all entries, in the order in which they are tried. */
  public static List<ErrorEntry> entries() {
    return ENTRIES;
  }

  /**
   * Returns the texts that the given program's known errors start with. Each text is the start of
   * an example message, before any part that can vary.
   */
  public static List<String> beginnings(Writer writer) {
    return ENTRIES.stream()
        .filter(entry -> entry.writer() == writer)
        .flatMap(entry -> entry.beginnings().stream())
        .distinct()
        .toList();
  }

  /** Returns whether the text contains a known error of the given program. */
  public static boolean contains(Writer writer, String text) {
    return ENTRIES.stream().anyMatch(entry -> entry.writer() == writer && entry.matches(text));
  }

  /**
   * Returns whether the message is a known error of the given program. Unlike {@link #contains},
   * this requires the message to start like one of the error's examples.
   */
  public static boolean isMessageOf(Writer writer, String message) {
    return ENTRIES.stream()
        .filter(entry -> entry.writer() == writer)
        .filter(entry -> entry.beginnings().stream().anyMatch(message::startsWith))
        .anyMatch(entry -> entry.matches(message));
  }

  /**
   * Looks up the error text of each event in the table of known errors, and attaches the match to
   * the event. Returns the given store.
   */
  public static EventStore classify(EventStore events) {
    // Cache the lookups, because a crash loop repeats one error with different times and ports.
    Map<String, Optional<KnownError>> seen = new HashMap<>();
    return events.replaceAll(event -> {
      if (!QUOTING.contains(event.type())) {
        return event;
      }
      boolean kernel = event.is(EventType.STORAGE_ERROR);
      return seen.computeIfAbsent(
              kernel + NUMBER.matcher(event.quote()).replaceAll("0"),
              _ -> find(event.quote(), kernel))
          .map(event::withError)
          .orElse(event);
    });
  }

  private static Optional<KnownError> find(String text, boolean kernel) {
    return ENTRIES.stream()
        .filter(entry -> (entry.writer() == Writer.KERNEL) == kernel)
        .filter(entry -> entry.matches(text))
        .findFirst()
        .map(ErrorEntry::error);
  }

  private static String resource() {
    try (InputStream in = KnownErrors.class.getResourceAsStream("known-errors.txt")) {
      return new String(Objects.requireNonNull(in).readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  /**
   * Parses a table in the format of {@code known-errors.txt}.
   *
   * @throws IllegalArgumentException if an entry is invalid
   */
  static List<ErrorEntry> parse(String table) {
    List<List<String>> blocks = new ArrayList<>();
    for (String line : table.replace("\n  ", " ").lines().toList()) {
      if (line.startsWith("[") || blocks.isEmpty()) {
        blocks.add(new ArrayList<>());
      }
      if (!line.isBlank() && !line.startsWith("#")) {
        blocks.getLast().add(line);
      }
    }
    return blocks.stream().filter(block -> !block.isEmpty()).map(KnownErrors::entry).toList();
  }

  private static ErrorEntry entry(List<String> lines) {
    String title = lines.getFirst();
    try {
      Map<String, List<String>> values = new HashMap<>();
      List<Step> fix = new ArrayList<>();
      for (String line : lines.subList(1, lines.size())) {
        String[] parts = line.split(": ", 2);
        if (parts.length < 2 || !KEYS.contains(parts[0])) {
          throw new IllegalArgumentException("unknown key in: " + line);
        }
        switch (parts[0]) {
          case "fix" -> fix.add(Step.of(parts[1]));
          case "run" -> {
            if (fix.isEmpty() || !fix.getLast().command().isEmpty()) {
              throw new IllegalArgumentException("run must follow a fix");
            }
            fix.add(withCommand(fix.removeLast().text(), parts[1]));
          }
          default -> values.computeIfAbsent(parts[0], _ -> new ArrayList<>()).add(parts[1]);
        }
      }
      String cause = required(values, "cause").getFirst();
      List<String> examples = required(values, "example");
      return new ErrorEntry(
          title.substring(1, title.length() - 1),
          Writer.valueOf(required(values, "writer").getFirst().toUpperCase(Locale.ROOT)),
          Pattern.compile(required(values, "pattern").getFirst(), Pattern.CASE_INSENSITIVE),
          new KnownError(
              Cause.of(cause)
                  .orElseThrow(() -> new IllegalArgumentException("unknown cause " + cause)),
              required(values, "meaning").getFirst(),
              fix),
          required(values, "source").getFirst(),
          examples,
          examples.stream().map(KnownErrors::beginning).toList());
    } catch (IllegalArgumentException invalid) {
      throw new IllegalArgumentException(title + ": " + invalid.getMessage(), invalid);
    }
  }

  private static Step withCommand(String text, String command) {
    if (command.startsWith("etcdctl ")) {
      return Step.etcdctl(text, command.substring("etcdctl ".length()));
    }
    if (command.equals(Step.Action.RENEW_CERTIFICATES.key())) {
      return Step.renewCertificates(text + ".", "%");
    }
    return Step.of(text).script(command).on(command.startsWith("kubectl ") ? null : "%");
  }

  private static List<String> required(Map<String, List<String>> values, String key) {
    List<String> found = values.get(key);
    if (found == null) {
      throw new IllegalArgumentException(key + " is missing");
    }
    return found;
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
