package io.etcdprobe.logs.log;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.io.IOException;
import java.nio.file.AccessMode;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * The files at a path that the user gave.
 *
 * @param linksOut the number of symbolic links that point outside the directory
 */
record Listing(Path path, boolean directory, List<Listing.InputFile> files, long linksOut) {

  /**
   * The maximum number of files to read from a directory tree. An OpenShift must-gather bundle from
   * a large cluster has tens of thousands of files.
   */
  static final int MAX_FILES = 200_000;

  private static final int MAX_DIRECTORY_DEPTH = 40;

  /**
   * A file to read.
   *
   * @param name the name to show to the user
   */
  record InputFile(Path path, String name) {}

  static Listing of(Path path) throws IOException {
    if (!Files.isDirectory(path)) {
      path.getFileSystem().provider().checkAccess(path, AccessMode.READ);
      return new Listing(path, false, List.of(new InputFile(path, path.toString())), 0);
    }
    Path root = path.toRealPath();
    List<Path> entries = new ArrayList<>();
    collect(root, MAX_DIRECTORY_DEPTH, entries);
    Collections.sort(entries);
    if (entries.size() > MAX_FILES) {
      throw new UnsupportedInputException(
          path + " has more than " + MAX_FILES + " files. Pass the directory with etcd's logs.");
    }
    return new Listing(
        path,
        true,
        entries.stream()
            .filter(each -> Files.isRegularFile(each, NOFOLLOW_LINKS) || inaccessible(each))
            .map(each -> new InputFile(each, root.relativize(each).toString()))
            .toList(),
        entries.stream().filter(each -> leadsOut(each, root)).count());
  }

  /** Adds a tree's files. A subdirectory that cannot be listed counts as an unreadable file. */
  private static void collect(Path directory, int depth, List<Path> entries) throws IOException {
    try (DirectoryStream<Path> children = Files.newDirectoryStream(directory)) {
      for (Path child : children) {
        if (entries.size() > MAX_FILES) {
          return;
        } else if (!Files.isDirectory(child, NOFOLLOW_LINKS) || inaccessible(child)) {
          entries.add(child);
        } else if (depth > 1) {
          collect(child, depth - 1, entries);
        }
      }
    } catch (DirectoryIteratorException failed) {
      throw failed.getCause();
    }
  }

  private static boolean inaccessible(Path entry) {
    return !Files.isSymbolicLink(entry) && !Files.isReadable(entry);
  }

  /**
   * Returns a copy in which each file name starts with the directory's path, so that files with the
   * same name in different directories can be told apart.
   */
  Listing withDirectoryInNames() {
    List<InputFile> named =
        files.stream()
            .map(each -> new InputFile(each.path(), path.resolve(each.name()).toString()))
            .toList();
    return directory ? new Listing(path, true, named, linksOut) : this;
  }

  /**
   * Returns whether the path is a symbolic link that points outside the directory. A link that
   * points inside needs no handling, because its target is read anyway.
   */
  private static boolean leadsOut(Path each, Path folder) {
    try {
      return Files.isSymbolicLink(each) && !each.toRealPath().startsWith(folder);
    } catch (IOException nowhere) {
      return false;
    }
  }
}
