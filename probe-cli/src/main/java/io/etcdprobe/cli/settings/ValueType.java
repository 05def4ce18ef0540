package io.etcdprobe.cli.settings;

import io.etcdprobe.cli.common.Choices;
import io.etcdprobe.cli.common.DurationText;
import io.etcdprobe.cli.common.SizeText;
import io.etcdprobe.cli.common.UsageException;
import io.etcdprobe.export.yaml.YamlNode;
import io.etcdprobe.export.yaml.YamlNode.Scalar;
import io.etcdprobe.export.yaml.YamlNode.Sequence;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.TypeConversionException;

/**
 * How the value of a setting is written and read.
 *
 * @param label the name of a value in help and messages, such as TIME
 * @param form how many values there are
 * @param parser reads a value
 * @param range the values that are accepted, such as "between 1ms and 1m"; empty if all are
 * @param accepted whether a value is in the range
 */
public record ValueType<T>(
    String label, Form form, Parser<T> parser, String range, Predicate<T> accepted) {

  /** How many values a setting takes. */
  public enum Form {
    SINGLE,
    /** Values separated by commas; the file may contain a list instead. */
    LIST,
    /** True or false; an option without a value means true. */
    SWITCH
  }

  /** Reads the text of a value. */
  @FunctionalInterface
  public interface Parser<T> {
    /**
     * Reads a text.
     *
     * @return null if the text stands for "none"
     * @throws UsageException with what is wrong with the text; the message does not name the
     *     setting
     */
    @Nullable T parse(String text) throws UsageException;
  }

  /** {@code true} or {@code false}. */
  static final ValueType<Boolean> SWITCH = of("true|false", Form.SWITCH, ValueType::truth);

  /** A duration with its unit. */
  static final ValueType<Duration> TIME = of("TIME", Form.SINGLE, new DurationText()::convert);

  /** A duration, where a bare number means milliseconds as in etcd's own flags. */
  static final ValueType<Duration> ETCD_TIME =
      of(
          "TIME",
          Form.SINGLE,
          text -> TIME.parser.parse(text.matches("[0-9]+") ? text + "ms" : text));

  /** The name of a file. */
  static final ValueType<Path> FILE = file("FILE");

  /** A type whose values are all accepted if they can be read. */
  static <T> ValueType<T> of(String label, Form form, Parser<T> parser) {
    return new ValueType<>(label, form, parser, "", value -> true);
  }

  /** A text that is not blank. */
  static ValueType<String> text(String label) {
    return of(label, Form.SINGLE, text -> filled(text, label));
  }

  /** The name of a file or directory. */
  static ValueType<Path> file(String label) {
    return of(label, Form.SINGLE, text -> path(filled(text, label)));
  }

  /** A duration within these bounds. */
  static ValueType<Duration> time(Duration least, Duration most) {
    return new ValueType<>(
        TIME.label,
        Form.SINGLE,
        TIME.parser,
        "between " + text(least) + " and " + text(most),
        value -> value.compareTo(least) >= 0 && value.compareTo(most) <= 0);
  }

  /** A size from one byte on. */
  static ValueType<Long> bytes(long most) {
    return new ValueType<>(
        "BYTES",
        Form.SINGLE,
        new SizeText()::convert,
        "between 1 and " + most + " bytes",
        value -> value >= 1 && value <= most);
  }

  /** Whether the value is the name of a file. */
  public boolean isFile() {
    return equals(FILE);
  }

  /**
   * Reads a value and checks its range.
   *
   * @throws UsageException with what is wrong with the text; the message does not name the setting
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
   * The text of a value in a YAML file; the values of a list get commas between them.
   *
   * @throws UsageException if the node is no such value; the message does not name the setting
   */
  public String textOf(YamlNode node) throws UsageException {
    if (node instanceof Sequence list && form == Form.LIST) {
      List<String> texts = new ArrayList<>();
      for (YamlNode element : list.elements()) {
        if (!(element instanceof Scalar scalar) || scalar.nothing()) {
          throw new UsageException("expected a list of plain values");
        }
        texts.add(scalar.text());
      }
      return String.join(",", texts);
    }
    if (!(node instanceof Scalar scalar)) {
      throw new UsageException("expected a single value (" + label + ")");
    }
    if (scalar.nothing() || scalar.text().isEmpty()) {
      throw new UsageException("has no value. Set one (" + label + "), or remove the line.");
    }
    return scalar.text();
  }

  /** The parts of a list. */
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

  private static Boolean truth(String text) throws UsageException {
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
