import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Checks, or with {@code --fix} sets, the format of every Java source under a directory with
 * google-java-format. Run by the build on the toolchain's JDK, because the formatter parses with
 * the compiler of the JDK that runs it. With {@code --changed} it checks only what differs from the
 * branch that git tracks: CI has checked that one.
 */
final class FormatSources {

  public static void main(String[] arguments) throws Exception {
    Path root = Path.of(arguments[0]);
    boolean fix = arguments.length > 1 && arguments[1].equals("--fix");
    List<String> call =
        new ArrayList<>(fix ? List.of("-i") : List.of("--dry-run", "--set-exit-if-changed"));
    List<Path> sources = sources(root);
    if (sources.size() < 20) {
      throw new IllegalStateException(
          "only " + sources.size() + " sources under " + root + ": wrong directory?");
    }
    // Written when all were found formatted. The formatter's version is in the POM.
    Path checked = root.resolve("target/format/checked");
    FileTime begun = FileTime.from(Instant.now());
    if (isNewer(checked, root.resolve("pom.xml"))) {
      sources.removeIf(source -> isNewer(checked, source));
    }
    boolean some =
        arguments.length > 1 && arguments[1].equals("--changed") && keepChanged(root, sources);
    if (sources.isEmpty()) {
      return;
    }
    sources.forEach(source -> call.add(source.toString()));
    Class<?> formatter = Class.forName("com.google.googlejavaformat.java.Main");
    PrintWriter out = new PrintWriter(System.out, true);
    Object main =
        formatter
            .getConstructor(PrintWriter.class, PrintWriter.class, java.io.InputStream.class)
            .newInstance(out, new PrintWriter(System.err, true), System.in);
    Object result =
        formatter
            .getMethod("format", String[].class)
            .invoke(main, (Object) call.toArray(String[]::new));
    out.flush();
    if ((int) result != 0) {
      System.err.println("These sources are not formatted; run ./verify --format");
      System.exit(1);
    }
    if (!some) {
      Files.write(checked, new byte[0]);
      Files.setLastModifiedTime(checked, begun);
    }
  }

  /** Leaves out the sources that the tracked branch has as they are. False if git cannot tell. */
  private static boolean keepChanged(Path root, List<Path> sources) throws InterruptedException {
    Set<Path> changed = new HashSet<>();
    try {
      for (String command :
          List.of(
              "git diff -z --name-only --relative @{upstream}",
              "git ls-files -z --others --exclude-standard")) {
        Process git =
            new ProcessBuilder(command.split(" "))
                .directory(root.toFile())
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        for (String name : new String(git.getInputStream().readAllBytes(), UTF_8).split("\0")) {
          changed.add(root.resolve(name));
        }
        if (git.waitFor() != 0) {
          return false;
        }
      }
    } catch (IOException noGit) {
      return false;
    }
    return !changed.contains(root.resolve("pom.xml")) && sources.retainAll(changed);
  }

  private static boolean isNewer(Path checked, Path file) {
    try {
      return Files.exists(checked)
          && Files.getLastModifiedTime(checked).compareTo(Files.getLastModifiedTime(file)) > 0;
    } catch (IOException unreadable) {
      return false;
    }
  }

  /**
   * Whether a file lies in the root's or a module's output; there is a package called target as
   * well.
   */
  private static boolean built(Path file) {
    return file.startsWith("target")
        || file.getNameCount() > 1 && file.getName(1).toString().equals("target");
  }

  private static List<Path> sources(Path root) throws IOException {
    try (Stream<Path> files = Files.walk(root)) {
      return files
          .filter(file -> file.toString().endsWith(".java"))
          .filter(file -> !built(root.relativize(file)))
          .sorted()
          .collect(Collectors.toCollection(ArrayList::new));
    }
  }
}
