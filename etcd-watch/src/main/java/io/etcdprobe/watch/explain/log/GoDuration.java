package io.etcdprobe.watch.explain.log;

/** Reads durations as Go prints them: {@code 1m2.5s}, {@code 123.4ms}, {@code 12µs}. */
final class GoDuration {

  /** The maximum length of a number. Go never prints more digits, and this many fit in a long. */
  private static final int LONGEST_NUMBER = 18;

  private GoDuration() {}

  /**
   * Parses a duration and returns it in seconds, or NaN if it is invalid. A number without a unit
   * means seconds, because zap may log durations that way.
   */
  static double seconds(byte[] bytes, int from, int to) {
    double seconds = 0;
    int at = from;
    boolean any = false;
    while (at < to) {
      int number = at;
      long digits = 0;
      long scale = 0;
      for (; at < to && (ByteSearch.digit(bytes[at]) || bytes[at] == '.'); at++) {
        if (bytes[at] != '.') {
          digits = digits * 10 + bytes[at] - '0';
          scale *= 10;
        } else if (scale == 0) {
          scale = 1;
        } else {
          return Double.NaN;
        }
      }
      if (at == number || at - number > LONGEST_NUMBER) {
        return any ? seconds : Double.NaN;
      }
      double value = scale == 0 ? digits : (double) digits / scale;
      int unit = at;
      while (at < to && !ByteSearch.digit(bytes[at]) && letter(bytes[at])) {
        at++;
      }
      double factor = factor(bytes, unit, at);
      if (Double.isNaN(factor)) {
        return Double.NaN;
      }
      seconds += value * factor;
      any = true;
      if (unit == at) {
        return seconds;
      }
    }
    return any ? seconds : Double.NaN;
  }

  /** Returns whether a byte can be part of a unit, including the UTF-8 bytes of µ. */
  private static boolean letter(byte one) {
    return one < 0 || (one >= 'a' && one <= 'z');
  }

  private static double factor(byte[] bytes, int from, int to) {
    if (from == to) {
      return 1;
    }
    boolean alone = to - from == 1;
    return switch (bytes[from]) {
      case 'h' -> alone ? 3600 : Double.NaN;
      case 'm' -> alone ? 60 : bytes[from + 1] == 's' && to - from == 2 ? 1e-3 : Double.NaN;
      case 's' -> alone ? 1 : Double.NaN;
      case 'n' -> bytes[to - 1] == 's' ? 1e-9 : Double.NaN;
      default -> bytes[to - 1] == 's' && !alone ? 1e-6 : Double.NaN;
    };
  }
}
