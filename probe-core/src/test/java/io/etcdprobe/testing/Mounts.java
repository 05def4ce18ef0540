package io.etcdprobe.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Replaces a system directory, such as /var, without hiding the clone or the JDK below it. */
public final class Mounts {

  private Mounts() {}

  /**
   * Returns a shell command that mounts over a directory. Run it in a private mount namespace.
   *
   * @param source the other arguments of mount as shell text, such as {@code -t tmpfs none}. Paths
   *     must be absolute.
   */
  public static String over(String directory, String source) {
    return over(Path.of(directory), source, needed());
  }

  static String over(Path directory, String source, Collection<Path> needed) {
    // The working directory stays below the new mount, so relative paths still reach the old files.
    StringBuilder script =
        new StringBuilder("(cd %1$s && mount %2$s %1$s".formatted(quoted(directory), source));
    Set<Path> kept = new TreeSet<>();
    for (Path path : new TreeSet<>(needed)) {
      if (path.startsWith(directory)
          && !path.equals(directory)
          && kept.stream().noneMatch(path::startsWith)) {
        kept.add(path);
        script.append(
            " && mkdir -p %2$s && mount --no-canonicalize --rbind ./%1$s %2$s"
                .formatted(quoted(directory.relativize(path)), quoted(path)));
      }
    }
    return script + ")";
  }

  /**
   * Returns the directories of the clone, the JDK, the libraries, the tools and temporary files.
   */
  static Set<Path> needed() {
    String paths =
        String.join(
            ":",
            System.getProperty("user.dir"),
            System.getProperty("user.home"),
            System.getProperty("java.home"),
            // Debian's JDK links its configuration to /etc.
            System.getProperty("java.home") + "/conf/net.properties",
            System.getProperty("java.io.tmpdir"),
            System.getProperty("java.class.path"),
            System.getenv().getOrDefault("PATH", ""));
    Set<Path> needed = new TreeSet<>();
    for (Path path : Stream.of(paths.split(":", -1)).map(Path::of).filter(Files::exists).toList()) {
      Path directory = directoryOf(path);
      needed.add(directory);
      for (Path parent = directory; parent != null; parent = parent.getParent()) {
        if (Files.exists(parent.resolve("pom.xml"))) {
          needed.add(parent);
        }
      }
    }
    return needed;
  }

  private static Path directoryOf(Path path) {
    try {
      Path real = path.toRealPath();
      return Files.isDirectory(real) ? real : real.resolveSibling("");
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  private static String quoted(Path path) {
    return "'" + path.toString().replace("'", "'\\''") + "'";
  }
}
