package io.etcdprobe.logs.log;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses the header that journald and syslog put before a line. There are two forms.
 *
 * <p>The traditional form is {@code Aug 27 16:59:14 HOST etcd[14786]: }. Older systems omit the
 * process ID. The RFC 5424 form is {@code <30>1 2026-12-01T06:30:00.1Z HOST etcd 14786 - - }.
 */
final class SyslogHeader {

  private static final Pattern RFC_5424 =
      Pattern.compile("<\\S+ \\S+ \\S+ \\S*etcd \\S+ \\S+ (?:\\[[^]]*]){0,9}\\S* ");

  /** Matches the name of etcd itself. Some distributions named the binary etcd2. */
  private static final Pattern ETCD = Pattern.compile("(?:^| )etcd\\d?[\\[:]");

  /** Matches a time of day, or the seconds since the boot. */
  private static final Pattern CLOCK = Pattern.compile("\\d:\\d\\d:\\d|\\d\\.\\d{6}");

  /** The longest time and host name before a tag. */
  private static final int LONGEST_START = 120;

  private SyslogHeader() {}

  /**
   * Returns the header at the start of a line. Returns an empty string if there is none, or if the
   * program's name does not contain "etcd".
   */
  static String of(String line, int maxLength) {
    String start = line.substring(0, Math.min(line.length(), maxLength));
    Matcher modern = start.startsWith("<") ? RFC_5424.matcher(start) : null;
    if (modern != null && modern.lookingAt()) {
      return modern.group();
    }
    for (int at = start.indexOf("etcd"); at >= 0; at = start.indexOf("etcd", at + 1)) {
      int space = start.indexOf(' ', at);
      if (space < 0 || start.indexOf('"', at, space) >= 0) {
        return "";
      }
      if (start.charAt(space - 1) == ':') {
        return isTag(start, at) ? start.substring(0, space + 1) : "";
      }
    }
    return "";
  }

  /**
   * Returns whether the word at this index is the name of the program that wrote the line. The word
   * contains "etcd".
   *
   * <p>Returns false if another program's name comes earlier in the line. Also returns false if the
   * word is the start of an etcd error message in a client's log line.
   */
  private static boolean isTag(String line, int at) {
    int time = TimestampParser.find(line.substring(0, at));
    if (time >= 0 && line.indexOf(": ", time, at) >= 0) {
      return false;
    }
    // "etcdserver: " has two meanings. It is the start of etcd's error messages, and it is a
    // package name in etcd 3.4 logs. The package name comes directly after the time or the host.
    return !line.startsWith("etcdserver: ", at)
        || (at > 1 && (Character.isDigit(line.charAt(at - 2)) || line.charAt(at - 2) == 'Z'));
  }

  /** Returns whether a line has etcd's tag after something that is not a time that we can read. */
  static boolean hasUnreadableTime(String line, TimestampParser times) {
    int tag = line.indexOf(" etcd[", 0, Math.min(line.length(), LONGEST_START));
    return tag > 0
        && line.startsWith("]: ", TimestampParser.skipDigits(line, tag + " etcd[".length()))
        && CLOCK.matcher(line).region(0, tag).find()
        && times.first(line.substring(0, tag)) == null;
  }

  /** Returns whether the header is from etcd itself rather than a program with etcd in its name. */
  static boolean ofEtcd(String header) {
    return ETCD.matcher(header).find();
  }
}
