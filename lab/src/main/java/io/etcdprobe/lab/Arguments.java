package io.etcdprobe.lab;

import io.etcdprobe.lab.scenario.Scenario;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Converts and validates command-line arguments. */
final class Arguments {

  private Arguments() {}

  /** A number of at least 1. */
  static final class Count implements ITypeConverter<Integer> {
    @Override
    public Integer convert(String text) {
      return number(text, 1);
    }
  }

  /** A number of at least 0. */
  static final class Seconds implements ITypeConverter<Integer> {
    @Override
    public Integer convert(String text) {
      return number(text, 0);
    }
  }

  /** A range of seeds, including both ends. */
  record Seeds(int first, int last) {}

  /** One seed, or {@code FIRST-LAST}. */
  static final class SeedRange implements ITypeConverter<Seeds> {
    @Override
    public Seeds convert(String text) {
      String[] ends = text.split("-", 2);
      int first = number(ends[0], 1);
      return new Seeds(first, number(ends[ends.length - 1], first));
    }
  }

  /** An existing directory. */
  static final class Directory implements ITypeConverter<Path> {
    @Override
    public Path convert(String text) {
      return existing(text, Files::isDirectory, "directory");
    }
  }

  /** An existing file. */
  static final class RegularFile implements ITypeConverter<Path> {
    @Override
    public Path convert(String text) {
      return existing(text, Files::isRegularFile, "file");
    }
  }

  /** The etcd program in a directory, its bin or its usr/bin. */
  static final class Etcd implements ITypeConverter<Path> {
    @Override
    public Path convert(String text) {
      return program(text, "etcd");
    }
  }

  /** The directory that has Prometheus, which is searched for like {@link Etcd}. */
  static final class Prometheus implements ITypeConverter<Path> {
    @Override
    public Path convert(String text) {
      return program(text, "prometheus").resolveSibling("");
    }
  }

  /** Returns the named scenarios in the order of the names, or all if there is no name. */
  static List<Scenario> chosen(List<String> names, List<Scenario> all) {
    if (names.isEmpty()) {
      return all;
    }
    return names.stream()
        .map(name ->
            all.stream()
                .filter(scenario -> scenario.name().equals(name))
                .findFirst()
                .orElseThrow(
                    () -> new IllegalArgumentException("no scenario " + name + " in --list")))
        .toList();
  }

  private static Path existing(String text, Predicate<Path> test, String kind) {
    Path path = Path.of(text).toAbsolutePath();
    if (!test.test(path)) {
      throw new TypeConversionException(text + " is not a " + kind);
    }
    return path;
  }

  private static Path program(String directory, String name) {
    return Stream.of("", "bin", "usr/bin")
        .map(below -> Path.of(directory, below, name).toAbsolutePath())
        .filter(file -> Files.isExecutable(file) && Files.isRegularFile(file))
        .findFirst()
        .orElseThrow(() -> new TypeConversionException("no " + name + " in " + directory));
  }

  private static int number(String text, int least) {
    if (!text.matches("[0-9]{1,9}") || Integer.parseInt(text) < least) {
      throw new TypeConversionException("'" + text + "' is not a number of at least " + least);
    }
    return Integer.parseInt(text);
  }
}
