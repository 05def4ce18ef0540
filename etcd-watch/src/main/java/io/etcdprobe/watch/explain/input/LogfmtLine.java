package io.etcdprobe.watch.explain.input;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A line of a program that runs etcd and writes its output into messages of its own, as k0s does:
 * {@code time="2026-12-01 06:30:00" level=info msg="{\"level\":...}" component=etcd}.
 */
public final class LogfmtLine {

  /** Only messages with this field are etcd's. */
  public static final String FIELD = " component=etcd";

  private static final String MESSAGE = " msg=\"";
  private static final Pattern TIME = Pattern.compile("time=\"([^\"]{1,40})\"");

  private LogfmtLine() {}

  /**
   * The line of etcd in a message; without text if there is none.
   *
   * @param line with {@link #FIELD}
   * @param number of the line in the file, from 1
   */
  public static StoredLine of(String line, long number) {
    int begin = line.indexOf(MESSAGE);
    int end = line.indexOf(FIELD) + FIELD.length();
    if (begin < 0 || (end < line.length() && line.charAt(end) != ' ')) {
      // Another component, such as etcd-backup.
      return new StoredLine("", "", "", false, number);
    }
    StringBuilder text = new StringBuilder();
    for (int at = begin + MESSAGE.length(); at < line.length() && line.charAt(at) != '"'; at++) {
      char one = line.charAt(at);
      if (one == '\\' && at + 1 < line.length()) {
        at++;
        one = line.charAt(at) == 'n' || line.charAt(at) == 't' ? ' ' : line.charAt(at);
      }
      text.append(one);
    }
    Matcher time = TIME.matcher(line).region(0, begin);
    return new StoredLine(text.toString(), "", time.find() ? time.group(1) : "", true, number);
  }
}
