package io.etcdprobe.cli.settings;

import io.etcdprobe.cli.common.Choices;
import io.etcdprobe.cli.common.DurationText;
import io.etcdprobe.cli.common.UsageException;
import io.etcdprobe.core.common.yaml.YamlNode;
import io.etcdprobe.core.common.yaml.YamlNode.Scalar;
import io.etcdprobe.core.common.yaml.YamlNode.Sequence;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.TypeConversionException;

/**
 * Describes the syntax and valid range of a setting's value.
 *
 * @param label the placeholder for the value in help and messages, such as TIME
 * @param form whether the setting is a single value, a list or a switch
 * @param parser parses a value
 * @param range a description of the accepted values, such as "between 1ms and 1m", or empty if all
 *     are accepted
 * @param accepted tests whether a value is in the range
 */
public record ValueType<T>(
    String label, Form form, Parser<T> parser, String range, Predicate<T> accepted) {

  /** The kinds of settings, by the number of values that they take. */
  public enum Form {
    SINGLE,
    /** Comma-separated values. The configuration file may use a YAML list instead. */
    LIST,
    /** True or false. An option without a value means true. */
    SWITCH
  }

  /** Parses the text of a setting's value. */
  @FunctionalInterface
  public interface Parser<T> {
    /**
     * Parses a value.
     *
     * @return the value, or null if the text means "none"
     * @throws UsageException if the text is invalid. The message does not name the setting
     */
    @Nullable T parse(String text) throws UsageException;
  }

  /** A boolean, written as {@code true} or {@code false}. */
  static final ValueType<Boolean> SWITCH = of("true|false", Form.SWITCH, ValueType::parseBoolean);

  /** A duration with a required unit. */
  static final ValueType<Duration> TIME = of("TIME", Form.SINGLE, new DurationText()::convert);

  /** A duration in which a number without a unit means milliseconds, as in etcd's own flags. */
  static final ValueType<Duration> ETCD_TIME =
      of(
          "TIME",
          Form.SINGLE,
          text -> TIME.parser.parse(text.matches("[0-9]+") ? text + "ms" : text));

  /** A file path. */
  static final ValueType<Path> FILE = file("FILE");

  /** Returns a type that accepts every value that parses. */
  static <T> ValueType<T> of(String label, Form form, Parser<T> parser) {
    return new ValueType<>(label, form, parser, "", value -> true);
  }

  /** Returns a type for non-blank text. */
  static ValueType<String> text(String label) {
    return of(label, Form.SINGLE, text -> filled(text, label));
  }

  /** Returns a type for a file or directory path. */
  static ValueType<Path> file(String label) {
    return of(label, Form.SINGLE, text -> path(filled(text, label)));
  }

  /** Returns a type for a duration within the given inclusive limits. */
  static ValueType<Duration> time(Duration min, Duration max) {
    return new ValueType<>(
        TIME.label,
        Form.SINGLE,
        TIME.parser,
        "between " + text(min) + " and " + text(max),
        value -> value.compareTo(min) >= 0 && value.compareTo(max) <= 0);
  }

  /**
   * Parses a value and checks its range.
   *
   * @throws UsageException if the text is invalid. The message does not name the setting
   */
  @Nullable T read(String text) throws UsageException {
    T value;
    try {
      value = parser.parse(text);
    } catch (TypeConversionException refused) {
      throw new UsageException(String.valueOf(refused.getMessage()));
    }
    if (value != null && !accepted.test(value)) {
      throw new UsageException(text + " is not " + range);
    }
    return value;
  }

  /**
   * Returns the text of a YAML value. List elements are joined with commas.
   *
   * @throws UsageException if the node does not fit this type. The message does not name the
   *     setting
   */
  public String textOf(YamlNode node) throws UsageException {
    if (node instanceof Sequence list && form == Form.LIST) {
      List<String> texts = new ArrayList<>();
      for (YamlNode element : list.elements()) {
        if (!(element instanceof Scalar scalar) || scalar.isNull()) {
          throw new UsageException("expected a list of plain values");
        }
        texts.add(scalar.text());
      }
      return String.join(",", texts);
    }
    if (!(node instanceof Scalar scalar)) {
      throw new UsageException("expected a single value (" + label + ")");
    }
    if (scalar.isNull() || scalar.text().isEmpty()) {
      throw new UsageException("has no value. Set one (" + label + "), or remove the line.");
    }
    return scalar.text();
  }

  /** Splits a comma-separated list. */
  static List<String> parts(String text) {
    return List.of(text.split(",", -1));
  }

  static String filled(String text, String label) throws UsageException {
    if (text.isBlank()) {
      throw new UsageException("is empty. Set a value (" + label + "), or remove it.");
    }
    return text;
  }

  static Path path(String text) throws UsageException {
    try {
      return Path.of(text);
    } catch (InvalidPathException impossible) {
      throw new UsageException("is not a file name: " + impossible.getReason());
    }
  }

  private static Boolean parseBoolean(String text) throws UsageException {
    return switch (text) {
      case "true" -> true;
      case "false" -> false;
      default -> throw new UsageException(Choices.invalid(text, List.of("true", "false")));
    };
  }

  private static String text(Duration bound) {
    return bound.toSeconds() == 0
        ? bound.toMillis() + "ms"
        : bound.toMinutes() == 0 ? bound.toSeconds() + "s" : bound.toMinutes() + "m";
  }
}
