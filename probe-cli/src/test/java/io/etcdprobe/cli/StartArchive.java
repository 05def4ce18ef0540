package io.etcdprobe.cli;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/**
 * Builds a class data sharing (CDS) archive for the processes that tests start. With the archive,
 * they need about half as much CPU time to start.
 *
 * <p>In each build, the first test process creates the archive while the others wait. The JVM
 * archives only classes from jars, so the build's class directories are first copied into a jar.
 */
final class StartArchive {

  private static final Path HOME = Path.of("target/start").toAbsolutePath();
  private static final Path JAR = HOME.resolve("classes.jar");
  private static final Path ARCHIVE = HOME.resolve("classes.jsa");
  private static final int TIMEOUT_SECONDS = 60;

  private static final List<String> FLAGS =
      List.of(
          "-XX:+UseSerialGC",
          "-Xmx128m",
          "-XX:TieredStopAtLevel=1",
          "--enable-native-access=ALL-UNNAMED",
          "--sun-misc-unsafe-memory-access=allow");

  private static final List<String> OPTIONS = prepare();

  private StartArchive() {}

  /** Returns the java command with its JVM options and class path. */
  static List<String> java() {
    return OPTIONS;
  }

  private static List<String> prepare() {
    if ("smoke".equals(System.getProperty("test.integration"))) {
      // The smoke tests start too few processes to make up for the time that the archive takes.
      return command("-cp", System.getProperty("java.class.path"));
    }
    List<Path> directories = new ArrayList<>();
    List<Path> jars = new ArrayList<>(List.of(JAR));
    for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
      Path path = Path.of(entry).toAbsolutePath().normalize();
      if (Files.isDirectory(path)) {
        directories.add(path);
      } else if (Files.isRegularFile(path)) {
        jars.add(path);
      }
    }
    String classPath = String.join(File.pathSeparator, jars.stream().map(Path::toString).toList());
    try {
      Files.createDirectories(HOME);
      try (FileChannel lockFile =
          FileChannel.open(
              HOME.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
        lockFile.lock();
        String state = state(directories, jars.subList(1, jars.size()));
        Path made = HOME.resolve("made-of");
        if (!Files.exists(made) || !Files.readString(made).equals(state)) {
          Files.deleteIfExists(made);
          make(classPath, directories);
          Files.writeString(made, state);
        }
      }
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    } catch (InterruptedException interrupted) {
      throw new IllegalStateException(interrupted);
    }
    // A JVM that cannot use the archive runs without it. Logging is disabled so that its warning
    // does not appear in the command's output.
    return Files.exists(ARCHIVE)
        ? command("-XX:SharedArchiveFile=" + ARCHIVE, "-Xlog:disable", "-cp", classPath)
        : command("-cp", classPath);
  }

  private static List<String> command(String... options) {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(FLAGS);
    command.addAll(List.of(options));
    return command;
  }

  /** Returns a fingerprint that changes whenever a class or a jar changes. */
  private static String state(List<Path> directories, List<Path> jars) throws IOException {
    StringBuilder state = new StringBuilder();
    for (Path directory : directories) {
      long newest = 0;
      List<Path> files = files(directory);
      for (Path file : files) {
        newest = Math.max(newest, Files.getLastModifiedTime(file).toMillis());
      }
      state
          .append(directory)
          .append(' ')
          .append(files.size())
          .append(' ')
          .append(newest)
          .append('\n');
    }
    for (Path jar : jars) {
      state.append(jar).append(' ').append(Files.getLastModifiedTime(jar)).append('\n');
    }
    return state.toString();
  }

  private static List<Path> files(Path directory) throws IOException {
    try (Stream<Path> files = Files.walk(directory)) {
      return files.filter(Files::isRegularFile).sorted().toList();
    }
  }

  private static void make(String classPath, List<Path> directories)
      throws IOException, InterruptedException {
    Files.deleteIfExists(ARCHIVE);
    Path packed = HOME.resolve("packed");
    pack(directories, packed);
    Files.move(packed, JAR, StandardCopyOption.REPLACE_EXISTING);
    Path probed = Files.createDirectories(HOME.resolve("probed"));
    List<String> command = command("-XX:ArchiveClassesAtExit=" + ARCHIVE, "-cp", classPath);
    command.addAll(List.of(Commands.class.getName(), probed.toString()));
    Process process =
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(HOME.resolve("log").toFile())
            .start();
    if (!process.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS) || process.exitValue() != 0) {
      process.destroyForcibly().waitFor();
      Files.deleteIfExists(ARCHIVE);
    }
  }

  /**
   * Copies the directories into one jar. If two files have the same name, the first one wins, as on
   * a class path.
   */
  private static void pack(List<Path> directories, Path jar) throws IOException {
    Set<String> names = new HashSet<>();
    try (ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(jar))) {
      out.setLevel(0);
      for (Path directory : directories) {
        for (Path file : files(directory)) {
          String name = directory.relativize(file).toString();
          if (names.add(name)) {
            out.putNextEntry(new ZipEntry(name));
            Files.copy(file, out);
          }
        }
      }
    }
  }

  /**
   * A main class that runs typical commands, so that their classes are added to the JVM's class
   * data sharing (CDS) archive.
   */
  static final class Commands {

    private Commands() {}

    public static void main(String[] arguments) {
      String closedEndpoint = "--endpoints=127.0.0.1:1";
      for (List<String> words :
          List.of(
              List.of("disk", "--count=50", "--rate=max", "--warmup=0s", arguments[0]),
              List.of("ioping", "-c", "2", "-i", "0", arguments[0]),
              List.of("check", "--duration=1s", "--timeout=200ms", closedEndpoint),
              List.of("sidecar", "--check-config", closedEndpoint))) {
        Main.run(words.toArray(String[]::new), System.out, System.err);
      }
      System.exit(0);
    }
  }
}
