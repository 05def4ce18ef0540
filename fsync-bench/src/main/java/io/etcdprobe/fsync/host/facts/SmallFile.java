package io.etcdprobe.fsync.host.facts;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Reads small files in /proc and /sys, which may be missing, unreadable or not text. */
public final class SmallFile {

  private SmallFile() {}

  /**
   * Returns a file's text without surrounding whitespace, or null if the file is unreadable or
   * empty. Accepts any bytes.
   */
  public static @Nullable String text(Path file) {
    String all = head(file, Integer.MAX_VALUE);
    return all == null || all.isBlank() ? null : all.strip();
  }

  /** Returns the text of a file that is often missing, or an empty string. */
  public static String text(Path directory, String file) {
    Path path = directory.resolve(file);
    // This check is much cheaper than an exception.
    return Files.exists(path) ? Objects.requireNonNullElse(text(path), "") : "";
  }

  /**
   * Returns the first bytes of a file as text, or null if the file cannot be read. A number in
   * /proc/sys must be read in one call, whereas {@link Files#readAllBytes} gets only its first
   * digit.
   */
  public static @Nullable String head(Path file, int bytes) {
    try (InputStream in = new BufferedInputStream(Files.newInputStream(file))) {
      return new String(in.readNBytes(bytes), StandardCharsets.UTF_8);
    } catch (IOException missing) {
      return null;
    }
  }

  /** Returns the number in a file, or null if the file does not contain one. */
  static @Nullable Long number(Path file) {
    String text = text(file);
    return text == null || !text.matches("[0-9]{1,18}") ? null : Long.valueOf(text);
  }

  /** Reads a file that contains 0 or 1 as a boolean. Returns null for any other content. */
  static @Nullable Boolean flag(Path file) {
    Long number = number(file);
    if (number == null || number > 1) {
      return null;
    }
    return number == 1;
  }
}
