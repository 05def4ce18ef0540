package io.etcdprobe.cli.common;

import io.etcdprobe.export.json.ResultException;
import io.etcdprobe.export.json.ResultObject;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/** Reads a saved etcd-probe result, such as a file written by {@code disk --output}. */
public final class ResultFile {

  /**
   * The maximum file size. A disk result is under 200 kB, and a preflight result for seven members
   * is under 1 MB.
   */
  private static final int LARGEST_BYTES = 16 << 20;

  private ResultFile() {}

  /**
   * Converts a parsed result to a typed object, for example {@code DocumentType.DISK::read}.
   *
   * @param <T> the type of the converted result
   */
  public interface Reader<T> {
    /**
     * Converts the parsed document.
     *
     * @throws ResultException if the document is not of the expected type
     */
    T read(ResultObject result) throws ResultException;
  }

  /**
   * Reads a result file and converts it with the given reader.
   *
   * @throws UsageException if the file is unreadable, is not a result, or is a result of another
   *     type
   */
  public static <T> T read(Path file, Reader<T> reader) throws UsageException {
    try {
      return reader.read(ResultObject.parse(bytes(file)));
    } catch (ResultException strange) {
      throw new UsageException(file + ": " + strange.getMessage());
    }
  }

  private static byte[] bytes(Path file) throws UsageException, ResultException {
    try (InputStream in = Files.newInputStream(file)) {
      byte[] bytes = in.readNBytes(LARGEST_BYTES + 1);
      if (bytes.length > LARGEST_BYTES) {
        throw new ResultException("it is larger than 16 MiB, so it is not a result of etcd-probe");
      }
      if (bytes.length == 0) {
        throw new ResultException("it is empty");
      }
      return bytes;
    } catch (NoSuchFileException missing) {
      throw new UsageException(file + " does not exist");
    } catch (AccessDeniedException denied) {
      throw new UsageException("cannot read " + file + ": permission denied. Run with sudo.");
    } catch (IOException failed) {
      throw new UsageException(
          file + (Files.isDirectory(file) ? " is a directory" : ": " + failed.getMessage()));
    }
  }
}
