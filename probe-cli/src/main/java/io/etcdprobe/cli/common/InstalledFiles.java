package io.etcdprobe.cli.common;

import io.etcdprobe.core.common.installation.Shell;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the files of the archive or package from which this program runs. */
public final class InstalledFiles {

  private InstalledFiles() {}

  /**
   * Returns where a page of the documentation is on this machine. Returns the argument if the page
   * is not installed.
   *
   * @param page the path from the root of the repository
   */
  public static String page(String page) {
    Path home = home();
    if (home == null) {
      return page;
    }
    return Stream.of(home, home.resolve("../../share/doc/etcd-probe").normalize())
        .map(directory -> directory.resolve(page))
        .filter(Files::exists)
        .findFirst()
        .map(Path::toString)
        .orElse(page);
  }

  /** Returns the directory of the unpacked archive, or null if the program runs without one. */
  static @Nullable Path home() {
    String jar = "/lib/" + Shell.PROGRAM + ".jar";
    String path = System.getProperty("java.class.path", "");
    return path.endsWith(jar) ? Path.of(path.substring(0, path.length() - jar.length())) : null;
  }
}
