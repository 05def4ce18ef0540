package io.etcdprobe.cli.sidecar;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Checks that the JVM uses the class cache next to the jars ({@code -XX:AOTCache}). The cache is
 * file-backed, so the kernel can evict and share its pages. Without it, the classes use about 18 MB
 * of private memory for the lifetime of the sidecar. The JVM silently ignores the cache if the size
 * or modification time of a jar has changed since the cache was built.
 */
final class StartCache {

  private static final String FLAG = "-XX:AOTCache=";

  private StartCache() {}

  /** Returns a warning if this process was started with a cache but could not use it. */
  static Optional<String> warning() {
    try {
      return warning(
          ManagementFactory.getRuntimeMXBean().getInputArguments(),
          Files.readAllLines(Path.of("/proc/self/maps")));
    } catch (IOException unknown) {
      return Optional.empty();
    }
  }

  /**
   * Returns a warning if the cache named in the JVM arguments is not mapped into memory.
   *
   * @param arguments the JVM arguments
   * @param maps the lines of {@code /proc/self/maps}, each of which ends with the path of the
   *     mapped file
   */
  static Optional<String> warning(List<String> arguments, List<String> maps) {
    return arguments.stream()
        .filter(argument -> argument.startsWith(FLAG))
        .map(argument -> argument.substring(FLAG.length()))
        .filter(cache -> maps.stream().noneMatch(line -> line.endsWith(" " + cache)))
        .findFirst()
        .map(cache ->
            ("using about 18 MB more memory because the startup cache %s is missing or outdated. To"
                    + " rebuild it, run: %s")
                .formatted(cache, Path.of(cache).resolveSibling("make-caches")));
  }
}
