package io.etcdprobe.logs.catalog;

import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.incident.event.EventStore;
import io.etcdprobe.core.incident.event.EventType;
import io.etcdprobe.core.incident.event.KnownError;
import io.etcdprobe.logs.catalog.ErrorEntry.Writer;
import io.etcdprobe.logs.catalog.LogMessage.Foreign;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Looks up messages and errors in {@code messages.txt}. Finding a message is fast. Finding an error
 * runs regular expressions, so callers filter out ordinary lines first.
 */
public final class MessageCatalog {

  private static final Pattern NUMBER = Pattern.compile("\\d+");

  /** Messages are indexed by this many of their first characters. */
  private static final int KEY_LENGTH = 4;

  private static final CatalogTable TABLE = CatalogTable.parse(resource());
  private static final List<ErrorEntry> ENTRIES = List.copyOf(TABLE.errors());
  private static final Map<String, List<LogMessage>> BY_START =
      TABLE.messages().stream()
          .collect(Collectors.groupingBy(each -> key(each.parts().getFirst())));
  private static final Set<String> FATAL_STARTS =
      beginnings(Writer.ETCD).stream().map(MessageCatalog::key).collect(Collectors.toSet());

  private static final Comparator<LogMessage> ORDER =
      Comparator.comparing((LogMessage row) -> row.foreign() == Foreign.ALL)
          .thenComparingInt(LogMessage::length);

  /** Stands for a message that is nothing but one of etcd's own fatal errors. */
  private static final LogMessage FATAL_ERROR =
      new LogMessage(
          LogMessage.Kind.EXIT,
          List.of("", ""),
          "",
          "etcd exited.",
          null,
          new LineRule(LineRule.Reader.QUOTE, EventType.DIED, null, null),
          false,
          Foreign.NONE,
          LogMessage.COMMON_FIELDS);

  private MessageCatalog() {}

  /** Returns all messages. */
  public static List<LogMessage> messages() {
    return List.copyOf(TABLE.messages());
  }

  /**
   * Returns the row for a line of etcd, or null if there is none.
   *
   * @param field returns the value of a zap field, or an empty string
   * @param warning false if the line is known to be below level warn. Only a message with a reader
   *     or with a client's text counts then
   */
  public static @Nullable LogMessage find(
      String message, UnaryOperator<String> field, boolean warning) {
    String key = key(message);
    LogMessage found = longest(key, message, field);
    if (found != null && (found.hasReader() || found.foreign() == Foreign.ALL)) {
      return found;
    }
    if (!warning) {
      return null;
    }
    if (found == null) {
      // Nobody has checked an unknown message, so what it quotes may be a client's.
      LogMessage general = longest("", unquoted(message), name -> unquoted(field.apply(name)));
      boolean ofClient = general != null && general.foreign() == Foreign.ALL;
      return !ofClient && isFatal(message) ? FATAL_ERROR : general;
    }
    String own = found.ownPart(message);
    if (isFatal(own)) {
      return FATAL_ERROR;
    }
    if (found.kind().serious() || found.kind() == LogMessage.Kind.HARMLESS) {
      return found;
    }
    LogMessage general =
        longest("", own, name -> String.join("\n", found.fields().stream().map(field).toList()));
    return general == null ? found : general.within(found);
  }

  /** Returns the row for a message without fields, at level warn. */
  public static @Nullable LogMessage find(String message) {
    return find(message, _ -> "", true);
  }

  private static String unquoted(String text) {
    return ForeignText.withoutQuoted(text.replace("\\\"", "\""));
  }

  private static boolean isFatal(String message) {
    return FATAL_STARTS.contains(key(message)) && isMessageOf(Writer.ETCD, message);
  }

  /**
   * Returns whether a message has a row that {@linkplain LogMessage#identifiesEtcd identifies
   * etcd}.
   */
  public static boolean identifiesEtcd(String message) {
    LogMessage found = find(message);
    return found != null && found.identifiesEtcd();
  }

  /**
   * Returns the longest row that matches. A row whose variable parts are a client's comes first,
   * because a longer row may have matched only the client's text.
   */
  private static @Nullable LogMessage longest(
      String key, String message, UnaryOperator<String> field) {
    LogMessage longest = null;
    for (LogMessage each : BY_START.getOrDefault(key, List.of())) {
      if (each.matches(message, field) && (longest == null || ORDER.compare(each, longest) > 0)) {
        longest = each;
      }
    }
    return longest;
  }

  private static String key(String message) {
    return message.length() < KEY_LENGTH ? "" : message.substring(0, KEY_LENGTH);
  }

  /** Returns all errors, in the order in which they are tried. */
  public static List<ErrorEntry> entries() {
    return ENTRIES;
  }

  /**
   * Returns the texts that the given program's known errors start with. Each text is the start of
   * an example message, before any part that can vary.
   */
  private static List<String> beginnings(Writer writer) {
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
   * Looks up the error text of each event in the table of known errors, and attaches the first
   * match whose cause the event may state. It replaces the cause of the message, which is less
   * specific. Returns the given store.
   */
  public static EventStore classify(EventStore events) {
    // Cache the lookups, because a crash loop repeats one error with different times and ports.
    Map<String, Optional<KnownError>> seen = new HashMap<>();
    return events.replaceAll(event ->
        TABLE.causes().containsKey(event.type()) || event.is(EventType.STORAGE_ERROR)
            ? seen.computeIfAbsent(
                    event.type() + NUMBER.matcher(event.quote()).replaceAll("0"),
                    _ -> error(event.quote(), event.type()))
                .map(event::withError)
                .orElse(event)
            : event);
  }

  private static Optional<KnownError> error(String text, EventType type) {
    if (type == EventType.STORAGE_ERROR) {
      return KernelErrors.find(text);
    }
    Set<Cause> allowed = TABLE.causes().getOrDefault(type, Set.of());
    return ENTRIES.stream()
        .filter(entry -> allowed.contains(entry.error().cause()) && entry.matches(text))
        .findFirst()
        .map(ErrorEntry::error);
  }

  private static String resource() {
    try (InputStream in = MessageCatalog.class.getResourceAsStream("messages.txt")) {
      return new String(Objects.requireNonNull(in).readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }
}
