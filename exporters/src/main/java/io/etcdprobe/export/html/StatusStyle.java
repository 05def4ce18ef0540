package io.etcdprobe.export.html;

import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.finding.Severity;

/**
 * Defines the color, symbol and word for each status. A status is never indicated by color alone.
 */
public enum StatusStyle {
  GOOD("good", "\u2713", "OK", "1d7a46"),
  INFO("info", "i", "INFO", "2f6690"),
  WARNING("warning", "!", "WARNING", "b26a00"),
  CRITICAL("critical", "\u2715", "CRITICAL", "b3261e"),
  UNKNOWN("unknown", "?", "UNKNOWN", "667085");

  private final String style;
  private final String sign;
  private final String word;
  private final String color;

  StatusStyle(String style, String sign, String word, String color) {
    this.style = style;
    this.sign = sign;
    this.word = word;
    this.color = color;
  }

  /** Returns the style that corresponds to the given status. */
  public static StatusStyle of(Status status) {
    return switch (status) {
      case OK -> GOOD;
      case WARNING -> WARNING;
      case CRITICAL -> CRITICAL;
      case UNKNOWN -> UNKNOWN;
    };
  }

  /** Returns the style of a finding's severity. */
  public static StatusStyle of(Severity severity) {
    return switch (severity) {
      case INFO -> INFO;
      case WARNING -> WARNING;
      case CRITICAL -> CRITICAL;
    };
  }

  /** Returns the CSS class. */
  public String style() {
    return style;
  }

  /** Returns the one-character symbol for the status. */
  public String sign() {
    return sign;
  }

  /** Returns the status word, as the terminal shows it. */
  public String word() {
    return word;
  }

  /** Returns the data URL of a dot in this color, for the browser's tab. */
  public String icon() {
    return "data:image/svg+xml,%3Csvg xmlns='http://www.w3.org/2000/svg' viewBox='0 0 16 16'%3E"
        + "%3Ccircle cx='8' cy='8' r='7' fill='%23"
        + color
        + "'/%3E%3C/svg%3E";
  }
}
