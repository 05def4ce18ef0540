package io.etcdprobe.logs.log;

import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Undoes what a terminal, a shell and a locale have done to a line, before anything parses it. */
final class PlainLine {

  /**
   * Matches terminal escapes and NUL bytes. A log has the latter after it was truncated while etcd
   * wrote it, or where PowerShell has appended UTF-16, which also leaves a mark and a CR.
   */
  private static final Pattern NOISE =
      Pattern.compile("\\e\\[[0-9;?]*+[A-Za-z]|\\x00++|^\\uFFFD++(?=.\\x00)|\\r(?=\\x00$)");

  /** Matches a month as journalctl and syslog write it, before the day and the time. */
  private static final Pattern MONTH =
      Pattern.compile(" ?([\\p{L}\\d]{2,7}+)\\.? ++(?=\\d\\d? \\d\\d:\\d\\d:\\d\\d)");

  /** The abbreviations in glibc's most used locales, with the English one first. */
  private static final List<String> NAMES =
      List.of(
          "Jan jän janv ene gen sty led янв oca 1月 1월",
          "Feb févr fev lut úno фев şub 2月 2월",
          "Mar mär mars mrt bře мар 3月 3월",
          "Apr avr avril abr kwi dub апр nis 4月 4월",
          "May mai mag mei maj kvě май мая 5月 5월",
          "Jun juin giu cze čen июн haz 6月 6월",
          "Jul juil lug lip čec июл tem 7月 7월",
          "Aug août ago sie srp авг ağu 8月 8월",
          "Sep sept set wrz zář сен eyl 9月 9월",
          "Oct okt ott out paź říj окт eki 10月 10월",
          "Nov lis ноя kas 11月 11월",
          "Dec dez déc dic des gru pro дек ara 12月 12월");

  private static final Map<String, String> ENGLISH = english();

  private PlainLine() {}

  private static Map<String, String> english() {
    Map<String, String> all = new HashMap<>();
    for (String names : NAMES) {
      for (String name : names.split(" ", -1)) {
        all.put(name.toLowerCase(Locale.ROOT), names.substring(0, 3));
      }
    }
    return all;
  }

  static String of(String line) {
    String plain =
        line.indexOf('\033') < 0 && line.indexOf('\0') < 0
            ? line
            : NOISE.matcher(line).replaceAll("");
    if (plain.startsWith("{")) {
      return plain;
    }
    Matcher month = MONTH.matcher(plain);
    String english =
        month.lookingAt() ? ENGLISH.get(month.group(1).toLowerCase(Locale.ROOT)) : null;
    if (english == null || plain.startsWith(english + " ")) {
      return plain;
    }
    String rest = plain.substring(month.end());
    return english + (rest.charAt(1) == ' ' ? "  " : " ") + rest;
  }
}
