package io.etcdprobe.logs.log;

import java.time.DateTimeException;
import java.time.LocalDateTime;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Parses the timestamps of one log file:
 *
 * <ul>
 *   <li>{@code 2026-12-01T06:30:00.123Z} and {@code 2026-12-01T06:30:00.123+0300}
 *   <li>{@code 2026-12-01 06:30:00.123456} and {@code 2026/12/01 06:30:00}, without a zone
 *   <li>{@code Dec 21 06:30:00} and klog's {@code W1221 06:30:00}, without a year
 *   <li>{@code 1764570600.123}, seconds since the epoch
 * </ul>
 */
final class TimestampParser {

  private static final long SECOND = 1_000_000_000L;
  private static final int FRACTION_DIGITS = 9;
  private static final int EPOCH_DIGITS = 10;

  /** The maximum length of the prefix that a tool such as syslog puts before a timestamp. */
  private static final int PREFIX_LENGTH = 100;

  /** The maximum number of years between two leap years. */
  private static final int LEAP_YEARS = 8;

  private static final List<String> MONTHS =
      List.of("Jan", "Feb", "Mar", "Apr", "May", "Jun", "Jul", "Aug", "Sep", "Oct", "Nov", "Dec");

  /** Matches the name of a zone, or the offset that stands for a zone without one. */
  private static final Pattern ZONE =
      Pattern.compile(" ([A-Z]{3,4}|([+-][01]\\d(?:[0-4][05])?))(?![\\w.-])");

  /** The names with one meaning. CST, CDT, IST, BST and PST have several. */
  private static final Map<String, String> ZONES =
      Map.ofEntries(
          Map.entry("UTC", "Z"),
          Map.entry("GMT", "Z"),
          Map.entry("WET", "Z"),
          Map.entry("WEST", "+01"),
          Map.entry("CET", "+01"),
          Map.entry("CEST", "+02"),
          Map.entry("EET", "+02"),
          Map.entry("EEST", "+03"),
          Map.entry("MSK", "+03"),
          Map.entry("SAST", "+02"),
          Map.entry("HKT", "+08"),
          Map.entry("JST", "+09"),
          Map.entry("KST", "+09"),
          Map.entry("AWST", "+08"),
          Map.entry("AEST", "+10"),
          Map.entry("AEDT", "+11"),
          Map.entry("NZST", "+12"),
          Map.entry("NZDT", "+13"),
          Map.entry("EST", "-05"),
          Map.entry("EDT", "-04"),
          Map.entry("MST", "-07"),
          Map.entry("MDT", "-06"),
          Map.entry("PDT", "-07"));

  private final ZoneId zone;

  /** The latest plausible time. It is one day from now, because clocks may be wrong. */
  private final LocalDateTime latest;

  /** The last timestamp that had a year. */
  private @Nullable LocalDateTime dated;

  /**
   * Creates a parser.
   *
   * @param zone the time zone for timestamps that have none
   */
  TimestampParser(ZoneId zone) {
    this.zone = zone;
    this.latest = LocalDateTime.now(zone).plusDays(1);
  }

  ZoneId zone() {
    return zone;
  }

  /** Returns the timestamp that starts at an index, or null if there is none. */
  @Nullable Timestamp at(String text, int at) {
    try {
      if (has(text, at, "####-##-##?##:##:##") || has(text, at, "####/##/## ##:##:##")) {
        return date(text, at);
      }
      if (has(text, at, "??? ?# ##:##:##")) {
        int month = MONTHS.indexOf(text.substring(at, at + 3)) + 1;
        return yearless(
            month, Integer.parseInt(text.substring(at + 4, at + 6).strip()), text, at + 7);
      }
    } catch (DateTimeException | NumberFormatException impossible) {
      return null;
    }
    return has(text, at, "##########") ? epoch(text, at) : null;
  }

  /** Returns the first timestamp in a line, or null. Seconds since boot are not a timestamp. */
  @Nullable Timestamp first(String text) {
    for (int at = 0; at < Math.min(text.length(), PREFIX_LENGTH); at++) {
      char before = at == 0 ? ' ' : text.charAt(at - 1);
      Timestamp time = before == ' ' || before == '[' || before == '"' ? at(text, at) : null;
      if (time != null) {
        return time;
      }
    }
    return null;
  }

  /** Returns the time in the klog header at the start of a text, in whole seconds, or null. */
  @Nullable Timestamp klog(String text) {
    try {
      return has(text, 0, "?#### ##:##:##") && "IWEF".indexOf(text.charAt(0)) >= 0
          ? yearless(two(text, 1), two(text, 3), text, 6)
          : null;
    } catch (DateTimeException impossible) {
      return null;
    }
  }

  /** Returns the index of the first word that looks like a timestamp, or -1 if there is none. */
  static int find(String text) {
    int at = 0;
    while (!has(text, at, "####-")
        && !has(text, at, "####/")
        && !has(text, at, "##########")
        && !has(text, at, "??? ?# ##:##:##")) {
      at = text.indexOf(' ', at) + 1;
      if (at == 0) {
        return -1;
      }
    }
    return at;
  }

  /** Returns whether the text has a shape, in which # is a digit and ? is any character. */
  static boolean has(String text, int at, String shape) {
    if (at < 0 || at + shape.length() > text.length()) {
      return false;
    }
    for (int i = 0; i < shape.length(); i++) {
      char wanted = shape.charAt(i);
      char found = text.charAt(at + i);
      if (wanted == '#' ? found < '0' || found > '9' : wanted != '?' && wanted != found) {
        return false;
      }
    }
    return true;
  }

  private @Nullable Timestamp date(String text, int at) {
    int year = 100 * two(text, at) + two(text, at + 2);
    // Accept only years whose nanoseconds since the epoch fit safely in a long.
    if (year < 2000 || year > 2200 || two(text, at + 17) > 60) {
      return null;
    }
    dated = minute(year, two(text, at + 5), two(text, at + 8), text, at + 11);
    int end = at + 19;
    long nanos = two(text, at + 17) * SECOND;
    if (text.startsWith(".", end) || text.startsWith(",", end)) {
      nanos += fraction(text, end + 1);
      end = skipDigits(text, end + 1);
    }
    ZoneOffset offset = offset(text, end);
    long minute = offset == null ? dated.atZone(zone).toEpochSecond() : dated.toEpochSecond(offset);
    return new Timestamp(minute * SECOND + nanos, offset != null);
  }

  /** Parses a zone. {@code journalctl -o short-full} writes its name. */
  private static @Nullable ZoneOffset offset(String text, int at) {
    if (text.startsWith("Z", at)) {
      return ZoneOffset.UTC;
    }
    if (text.startsWith(" ", at)) {
      Matcher name = ZONE.matcher(text).region(at, text.length());
      String offset = name.lookingAt() ? ZONES.getOrDefault(name.group(1), name.group(2)) : null;
      return offset == null ? null : ZoneOffset.of(offset);
    }
    if (!text.startsWith("+", at) && !text.startsWith("-", at)) {
      return null;
    }
    int end = at + (text.startsWith(":", at + 3) ? 6 : 5);
    // PostgreSQL writes only the hours.
    return ZoneOffset.of(
        text.substring(at, text.startsWith(" ", at + 3) ? at + 3 : Math.min(end, text.length())));
  }

  /**
   * Parses a timestamp that has no year before the time. {@code dmesg -T} writes the year after it,
   * as in {@code [Tue Jan 25 10:36:07 2022]}.
   *
   * <p>Otherwise, picks the year that is closest to the last timestamp with a year, or else the
   * current year. If the result would be in the future, picks an earlier year.
   *
   * @param at the index of the hour in {@code 06:30:00}
   */
  private @Nullable Timestamp yearless(int month, int day, String text, int at) {
    int year = latest.getYear();
    if (has(text, at + 8, " 20##]")) {
      year = 2000 + two(text, at + 11);
    } else if (dated != null) {
      int months = month - dated.getMonthValue();
      year = dated.getYear() + (months > 6 ? -1 : months < -6 ? 1 : 0);
    }
    while (day > YearMonth.of(year, month).lengthOfMonth()
        || minute(year, month, day, text, at).isAfter(latest)) {
      if (--year < latest.getYear() - LEAP_YEARS) {
        return null;
      }
    }
    long minute = minute(year, month, day, text, at).atZone(zone).toEpochSecond();
    return new Timestamp((minute + two(text, at + 6)) * SECOND, false);
  }

  /**
   * Parses a Unix timestamp. The first ten digits are seconds. Further digits are a fraction of a
   * second, as journald writes it.
   */
  private static @Nullable Timestamp epoch(String text, int at) {
    int end = at + EPOCH_DIGITS;
    long nanos = fraction(text, text.startsWith(".", end) ? end + 1 : end);
    return text.charAt(at) > '6'
        ? null
        : new Timestamp(Long.parseLong(text, at, end, 10) * SECOND + nanos, true);
  }

  private static LocalDateTime minute(int year, int month, int day, String text, int hour) {
    return LocalDateTime.of(year, month, day, two(text, hour), two(text, hour + 3));
  }

  /** Returns the nanoseconds that the digits after a decimal point stand for. */
  private static long fraction(String text, int from) {
    int end = skipDigits(text, from);
    long nanos = 0;
    for (int at = from; at < from + FRACTION_DIGITS; at++) {
      nanos = nanos * 10 + (at < end ? text.charAt(at) - '0' : 0);
    }
    return nanos;
  }

  /** Returns the index of the first character from an index on that is not a digit. */
  static int skipDigits(String text, int from) {
    int at = from;
    while (at < text.length() && text.charAt(at) >= '0' && text.charAt(at) <= '9') {
      at++;
    }
    return at;
  }

  private static int two(String text, int at) {
    return 10 * (text.charAt(at) - '0') + text.charAt(at + 1) - '0';
  }
}
