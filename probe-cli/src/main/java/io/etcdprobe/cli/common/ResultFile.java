package io.etcdprobe.cli.common;

import io.etcdprobe.export.json.ResultException;
import io.etcdprobe.export.json.ResultObject;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/** A file that the user gives as a result of etcd-probe, such as {@code disk --output} writes. */
public final class ResultFile {

  /** A disk's result has less than 200 kB, and a preflight of seven members less than 1 MB. */
  private static final int LARGEST_BYTES = 16 << 20;

  private ResultFile() {}

  /**
   * What makes something of a result, for example {@code DocumentType.DISK::read}.
   *
   * @param <T> what it makes
   */
  public interface Reader<T> {
    /**
     * Reads the document.
     *
     * @throws ResultException if it is not what the reader expects
     */
    T read(ResultObject result) throws ResultException;
  }

  /**
   * Reads a file.
   *
   * @throws UsageException if it cannot be read, or is no result, or not one for this reader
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
