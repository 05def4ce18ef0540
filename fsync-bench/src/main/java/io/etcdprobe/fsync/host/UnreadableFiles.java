package io.etcdprobe.fsync.host;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/** Keeps a stored file that this version cannot read when its name is needed (decision 0103). */
public final class UnreadableFiles {

  /** What is added to the name of such a file. */
  public static final String SUFFIX = ".unreadable";

  private UnreadableFiles() {}

  /** Renames a file to NAME.unreadable, or to NAME.unreadable.2 and so on if that exists. */
  public static void setAside(Path file) throws IOException {
    for (int number = 1; ; number++) {
      try {
        Files.move(file, Path.of(file + SUFFIX + (number == 1 ? "" : "." + number)));
        return;
      } catch (NoSuchFileException gone) {
        return;
      } catch (FileAlreadyExistsException taken) {
        // Try the next number.
      }
    }
  }
}
