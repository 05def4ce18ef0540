package io.etcdprobe.core.disk.compare;

import java.util.List;

/** Shortens file paths while keeping them distinct. */
final class FileNames {

  private FileNames() {}

  /** Removes the leading directories that all paths share. */
  static List<String> of(List<String> paths) {
    String shared = paths.getFirst();
    for (String path : paths) {
      int same = 0;
      while (same < Math.min(shared.length(), path.length())
          && shared.charAt(same) == path.charAt(same)) {
        same++;
      }
      shared = shared.substring(0, same);
    }
    int begin = shared.lastIndexOf('/') + 1;
    return paths.stream().map(path -> path.substring(begin)).toList();
  }
}
