package io.etcdprobe.cli.common;

import io.etcdprobe.fsync.host.ForeignFiles;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;

/**
 * An output file that the user requested. The file must not exist yet. It is created before the
 * measurement starts. If there is no result, it is removed again.
 */
public final class OutputFile implements AutoCloseable {

  private final Path path;
  private final OutputStream stream;
  private boolean kept;

  private OutputFile(Path path, OutputStream stream) {
    this.path = path;
    this.stream = stream;
  }

  /**
   * Creates the file. Only its owner can read it, because a result can name keys and quote logs.
   *
   * @throws UsageException if the file exists or cannot be created
   */
  public static OutputFile create(String option, Path path) throws UsageException {
    if (path.toString().isEmpty()) {
      throw new UsageException(option + ": the file name is empty. Pass the name of a new file.");
    }
    if (path.toString().equals("-")) {
      throw new UsageException(option + " needs a file name. To print JSON, use --format json.");
    }
    try {
      ForeignFiles.requireOwnLinks(path);
      return new OutputFile(
          path,
          Channels.newOutputStream(
              Files.newByteChannel(
                  path,
                  Set.of(
                      StandardOpenOption.CREATE_NEW,
                      StandardOpenOption.WRITE,
                      LinkOption.NOFOLLOW_LINKS),
                  PosixFilePermissions.asFileAttribute(
                      PosixFilePermissions.fromString("rw-------")))));
    } catch (FileAlreadyExistsException exists) {
      throw new UsageException(
          option + ": " + path + " already exists. Use another name, or remove the file.");
    } catch (NoSuchFileException missing) {
      throw new UsageException(
          option + ": the directory of " + path + " does not exist. Create it first.");
    } catch (AccessDeniedException denied) {
      throw new UsageException(
          option + ": cannot create " + path + ": permission denied. Use another directory.");
    } catch (IOException failed) {
      throw new UsageException(option + ": cannot create " + path + ": " + failed.getMessage());
    }
  }

  public OutputStream stream() {
    return stream;
  }

  /** Marks the file as complete, so that closing does not delete it. */
  public void keep() {
    kept = true;
  }

  @Override
  public void close() throws IOException {
    stream.close();
    if (!kept) {
      Files.deleteIfExists(path);
    }
  }
}
