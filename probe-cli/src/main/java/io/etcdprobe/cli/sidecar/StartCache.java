package io.etcdprobe.cli.sidecar;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Checks that the JVM uses the AOT class cache ({@code -XX:AOTCache}), which is stored next to the
 * jars.
 *
 * <p>The cache saves memory. It is a memory-mapped file, so the kernel can evict and share its
 * pages. Without the cache, the classes use about 18 MB of private memory for as long as the
 * sidecar runs. The JVM silently ignores the cache if a jar's size or modification time changed
 * after the cache was built.
 */
final class StartCache {

  private static final String FLAG = "-XX:AOTCache=";

  private StartCache() {}

  /** Returns a warning if this JVM was started with an AOT cache but could not use it. */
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
   * Returns a warning if the JVM did not load its AOT cache. The JVM arguments give the path of the
   * cache. A loaded cache appears in the memory maps of the process.
   *
   * @param arguments the JVM arguments
   * @param maps the lines of {@code /proc/self/maps}. Each line ends with the path of the mapped
   *     file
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
                .formatted(cache, Path.of(cache).resolveSibling("make-cache")));
  }
}
