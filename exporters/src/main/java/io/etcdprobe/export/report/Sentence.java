package io.etcdprobe.export.report;

import java.util.Locale;

/** Turns text fragments from a result into sentences. */
public final class Sentence {

  private Sentence() {}

  /** Capitalizes the text and ends it with a period. */
  public static String of(String text) {
    return capital(text) + (text.endsWith(".") ? "" : ".");
  }

  /** Capitalizes the first letter. */
  public static String capital(String text) {
    int first = text.isEmpty() ? 0 : text.offsetByCodePoints(0, 1);
    return text.substring(0, first).toUpperCase(Locale.ROOT) + text.substring(first);
  }
}
