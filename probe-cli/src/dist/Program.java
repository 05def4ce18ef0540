import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Runs external programs for the build. A program's output is shown only if it fails. */
final class Program {

  /** Environment variables that would pass unwanted options to every JVM, so they are removed. */
  private static final List<String> FOR_OTHER_JVMS =
      List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS");

  private final Path log;

  /** Creates a runner that saves the output of the latest program in the given file. */
  Program(Path log) {
    this.log = log;
  }

  /** Runs a command in a directory, and throws if its exit status is not 0. */
  void run(Path directory, String... command) throws IOException, InterruptedException {
    run(directory, List.of(command));
  }

  /** Runs a command in a directory, and throws if its exit status is not 0. */
  void run(Path directory, List<String> command) throws IOException, InterruptedException {
    ProcessBuilder builder =
        new ProcessBuilder(command)
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile());
    builder.environment().keySet().removeAll(FOR_OTHER_JVMS);
    Process process = builder.start();
    int status = process.waitFor();
    if (status != 0) {
      throw new IOException(
          command.getFirst() + " failed with status " + status + ":\n" + Files.readString(log));
    }
  }
}
