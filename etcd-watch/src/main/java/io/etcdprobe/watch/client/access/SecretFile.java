package io.etcdprobe.watch.client.access;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * Holds a credential file and its content at the time it was read. {@code equals} compares the
 * content, so a change is detected no matter how the file was replaced.
 *
 * @param what the purpose of the file, used in messages, such as "the CA file"
 * @param path the path of the file. It may contain symbolic links, which Kubernetes changes to
 *     rotate a secret.
 * @param text the bytes of the file, decoded as Latin-1
 * @param opener opens the file when it is reread
 */
record SecretFile(String what, Path path, String text, FileOpener opener) {

  /** The file size limit. A bundle of all system CAs is about 200 KB. */
  private static final int MAX_BYTES = 4 << 20;

  static @Nullable SecretFile readIfGiven(String what, @Nullable Path path, FileOpener opener)
      throws AccessException {
    return path == null ? null : read(what, path, opener);
  }

  static SecretFile read(String what, Path path, FileOpener opener) throws AccessException {
    return new SecretFile(what, path, textOf(what, path, opener), opener);
  }

  /** Rereads the file. A pipe is not reread, because it delivers its content only once. */
  SecretFile reread() throws AccessException {
    return Files.exists(path) && !Files.isRegularFile(path) ? this : read(what, path, opener);
  }

  private static String textOf(String what, Path path, FileOpener opener) throws AccessException {
    try (InputStream in = opener.open(path)) {
      byte[] bytes = in.readNBytes(MAX_BYTES);
      if (bytes.length == MAX_BYTES) {
        throw fault(what, path, "is too large", null);
      }
      return new String(bytes, StandardCharsets.ISO_8859_1);
    } catch (NoSuchFileException missing) {
      throw fault(what, path, "does not exist", missing);
    } catch (AccessDeniedException denied) {
      throw fault(what, path, "is not readable by this user. Run with sudo", denied);
    } catch (IOException unreadable) {
      throw fault(what, path, "cannot be read (" + unreadable.getMessage() + ")", unreadable);
    }
  }

  /** Returns the content decoded as UTF-8, or as its byte order mark says. */
  String utf8() {
    // Windows editors begin a file with a byte order mark, which is no part of a password.
    boolean wide = text.startsWith("\u00ff\u00fe") || text.startsWith("\u00fe\u00ff");
    return new String(
            text.getBytes(StandardCharsets.ISO_8859_1),
            wide ? StandardCharsets.UTF_16 : StandardCharsets.UTF_8)
        .replaceFirst("^\uFEFF", "");
  }

  /** Creates an exception that names this file and the problem. */
  AccessException fault(String problem, @Nullable Throwable cause) {
    return fault(what, path, problem, cause);
  }

  private static AccessException fault(
      String what, Path path, String problem, @Nullable Throwable cause) {
    return new AccessException(what + " " + path + " " + problem, cause);
  }

  /** Returns the purpose and path of the file, but never its content. */
  @Override
  public String toString() {
    return what + " " + path;
  }
}
