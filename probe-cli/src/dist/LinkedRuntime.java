import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Builds the Java runtime of a distribution, with only the required modules. */
final class LinkedRuntime {

  /**
   * The modules that the jars need, according to jdeps. The management modules report JVM pauses,
   * and gRPC needs logging.
   */
  private static final String MODULES =
      "java.base,java.logging,java.management,"
          + "jdk.httpserver,jdk.management,jdk.net,jdk.unsupported";

  private final Path home;
  private final Path tools;
  private final Program program;

  /**
   * Creates a runtime builder.
   *
   * @param home the directory in which the runtime is created
   * @param tools the JDK of this machine, which provides jlink
   */
  LinkedRuntime(Path home, Path tools, Program program) {
    this.home = home;
    this.tools = tools;
    this.program = program;
  }

  /**
   * Builds the runtime from a JDK. The JDK may be for another architecture if it includes jmods.
   */
  void link(Path jdk) throws IOException, InterruptedException {
    List<String> link =
        new ArrayList<>(
            List.of(
                tools.resolve("bin/jlink").toString(),
                "--add-modules=" + MODULES,
                "--output=" + home,
                "--strip-java-debug-attributes",
                "--no-header-files",
                "--no-man-pages",
                // Debian's JDK ships 700 MB of debug symbols in separate files.
                "--exclude-files=glob:**.debuginfo",
                "--vm=server"));
    if (!jdk.equals(tools)) {
      Path modules = jdk.resolve("jmods");
      if (!Files.isDirectory(modules)) {
        throw new IOException(
            modules + " is missing. It is needed to build for another architecture.");
      }
      link.add("--module-path=" + modules);
    }
    program.run(home.getParent(), link);
    // Replaces the native files in the new runtime with those from the JDK's lib directory. The
    // build/jdk script has patched the files in lib to work with an older glibc. jlink takes its
    // files from the JDK's modules, which are not patched.
    Path linked = home.resolve("lib");
    try (Stream<Path> files = Files.walk(linked)) {
      for (Path file : files.filter(LinkedRuntime::isNative).toList()) {
        Path own = jdk.resolve("lib").resolve(linked.relativize(file));
        Files.copy(own, file, StandardCopyOption.REPLACE_EXISTING);
      }
    }
  }

  private static boolean isNative(Path file) {
    return Files.isRegularFile(file)
        && (file.toString().endsWith(".so") || Files.isExecutable(file));
  }
}
