package io.etcdprobe.lab.trace;

import io.etcdprobe.lab.process.Cleanup;
import java.io.File;
import java.io.IOException;
import java.io.PrintStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;

/**
 * Tests how much each value in {@code Thresholds} affects the findings. Replays the recorded traces
 * with half the value and with twice the value, and reports the traces whose results change.
 *
 * <p>The compiler inlines constants, so the detection rules must be recompiled for each changed
 * value.
 */
public final class Sensitivity {

  static final Path PAGE = Path.of("docs/development/thresholds.md");
  private static final Path SOURCES = Path.of("probe-core/src/main/java");
  private static final Path ENGINE = SOURCES.resolve("io/etcdprobe/core/watch");
  static final Path THRESHOLDS = ENGINE.resolve("Thresholds.java");

  /**
   * Matches the declaration of a constant in {@code Thresholds.java} and captures its type, name,
   * value and unit.
   */
  static final Pattern THRESHOLD =
      Pattern.compile("public static final (\\w+) (\\w+) = ([\\d_.]+)L?( \\* \\w+)?;");

  private Sensitivity() {}

  /**
   * Measures how much each threshold affects the findings. Replays all traces once with half the
   * threshold's value, and once with twice its value. Writes the results to the table in {@code
   * thresholds.md}.
   *
   * @param names the thresholds to test. If the list is empty, all thresholds are tested.
   */
  static void run(List<String> names, PrintStream progress) throws IOException {
    String source = Files.readString(THRESHOLDS);
    List<MatchResult> thresholds = THRESHOLD.matcher(source).results().toList();
    for (String name : names) {
      if (thresholds.stream().noneMatch(threshold -> threshold.group(2).equals(name))) {
        throw new IOException("Thresholds has no " + name);
      }
    }
    Map<String, List<String>> baseline = summaries();
    List<String> page = Files.readAllLines(PAGE);
    List<String> updated =
        new ArrayList<>(page.stream().takeWhile(line -> !line.startsWith("| `")).toList());
    for (MatchResult threshold : thresholds) {
      String start = rowStart(threshold);
      String row = page.stream().filter(line -> line.startsWith(start)).findFirst().orElse(null);
      if (names.isEmpty() || names.contains(threshold.group(2))) {
        row =
            "%s %s | %s |"
                .formatted(
                    start,
                    effect(baseline, summaries(scaled(source, threshold, 0.5))),
                    effect(baseline, summaries(scaled(source, threshold, 2))));
        progress.println(row);
      }
      if (row != null) {
        updated.add(row);
      }
    }
    Files.write(PAGE, updated);
  }

  /**
   * Returns the start of a threshold's row in the Markdown table. It has two cells: the name and
   * the value.
   */
  static String rowStart(MatchResult threshold) {
    String unit = Objects.requireNonNullElse(threshold.group(4), "");
    return "| `%s` | %s%s |"
        .formatted(
            threshold.group(2),
            threshold.group(3),
            unit.replace(" * SECOND", "s").replace(" * MILLI", "ms"));
  }

  private static String scaled(String source, MatchResult threshold, double factor) {
    String value =
        "(%s) (%s * %s)"
            .formatted(
                threshold.group(1),
                factor,
                source.substring(threshold.start(3), threshold.end() - 1));
    return source.substring(0, threshold.start(3)) + value + source.substring(threshold.end() - 1);
  }

  /**
   * Replays all traces. The result maps each trace's name to three strings:
   *
   * <ol>
   *   <li>the mistakes, such as missed faults
   *   <li>the findings without their times
   *   <li>the findings with their times
   * </ol>
   *
   * <p>The result uses only JDK types, because this method is called from another class loader.
   */
  public static Map<String, List<String>> summaries() throws IOException {
    Map<String, List<String>> summaries = new TreeMap<>();
    for (Outcome outcome : Corpus.replay(TraceCase.in(ReplayCommand.TRACES))) {
      List<String> findings =
          outcome.periods().stream().map(Outcome.Period::what).distinct().sorted().toList();
      summaries.put(
          outcome.name(),
          List.of(String.join("\n", outcome.mistakes()), findings.toString(), outcome.text()));
    }
    return summaries;
  }

  @SuppressWarnings("unchecked") // The cast is safe, because summaries() returns this type.
  private static Map<String, List<String>> summaries(String thresholds) throws IOException {
    Path classes = Files.createTempDirectory("thresholds");
    try {
      String classPath = System.getProperty("java.class.path");
      compile(Files.writeString(classes.resolve("Thresholds.java"), thresholds), classPath);
      List<URL> urls = new ArrayList<>();
      for (String entry :
          (classes + File.pathSeparator + classPath).split(File.pathSeparator, -1)) {
        urls.add(Path.of(entry).toUri().toURL());
      }
      try (URLClassLoader loader =
          new URLClassLoader(urls.toArray(URL[]::new), ClassLoader.getPlatformClassLoader())) {
        return (Map<String, List<String>>)
            loader.loadClass(Sensitivity.class.getName()).getMethod("summaries").invoke(null);
      }
    } catch (ReflectiveOperationException failed) {
      throw new IOException("the replay failed: " + failed.getCause(), failed);
    } finally {
      Cleanup.removeTree(classes);
    }
  }

  /**
   * Compiles the rule engine with a modified {@code Thresholds.java}. The classes are written to
   * the directory of that file.
   */
  private static void compile(Path thresholds, String classPath) throws IOException {
    List<String> arguments =
        new ArrayList<>(
            List.of(
                "-proc:none",
                "-sourcepath",
                SOURCES.toString(),
                "-cp",
                classPath,
                "-d",
                String.valueOf(thresholds.getParent()),
                thresholds.toString()));
    try (Stream<Path> files = Files.walk(ENGINE)) {
      files
          .filter(file -> file.toString().endsWith(".java") && !file.equals(THRESHOLDS))
          .forEach(file -> arguments.add(file.toString()));
    }
    if (ToolProvider.findFirst("javac")
            .orElseThrow()
            .run(System.err, System.err, arguments.toArray(String[]::new))
        != 0) {
      throw new IOException("the rules do not compile");
    }
  }

  /**
   * Compares the results before and after a threshold was changed. Returns a description of the
   * most important difference, with the name of the first trace that shows it.
   */
  private static String effect(
      Map<String, List<String>> baseline, Map<String, List<String>> variant) {
    Map<String, BiPredicate<List<String>, List<String>>> kinds = new LinkedHashMap<>();
    kinds.put("more mistakes", (was, is) -> is.get(0).lines().count() > was.get(0).lines().count());
    kinds.put(
        "fewer mistakes", (was, is) -> is.get(0).lines().count() < was.get(0).lines().count());
    kinds.put("other findings", (was, is) -> !is.get(1).equals(was.get(1)));
    kinds.put("other times", (was, is) -> !is.get(2).equals(was.get(2)));
    for (var kind : kinds.entrySet()) {
      List<String> traces =
          baseline.keySet().stream()
              .filter(name -> kind.getValue().test(baseline.get(name), variant.get(name)))
              .toList();
      if (!traces.isEmpty()) {
        return "%s in %s%s"
            .formatted(
                kind.getKey(),
                traces.getFirst(),
                traces.size() == 1 ? "" : " and " + (traces.size() - 1) + " more");
      }
    }
    return "no change";
  }
}
