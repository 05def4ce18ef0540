package io.etcdprobe.export.text.canstop;

import io.etcdprobe.core.canstop.StopAnswer;
import io.etcdprobe.core.canstop.StopReason;
import io.etcdprobe.core.common.text.OneLine;
import java.util.List;
import java.util.stream.Collectors;

/** Whether members may be stopped, as text: a line each. */
public final class StopText {

  private static final int GAP = 2;

  private StopText() {}

  /** Returns the verdict with its reasons, such as {@code no: m2: m3 is not responding}. */
  public static String line(StopAnswer answer) {
    List<StopReason> shown = answer.allowed() ? answer.reasons().subList(0, 1) : decisive(answer);
    return OneLine.of(answer.verdict().key() + ": " + answer.member() + ": " + join(shown));
  }

  /** Returns the {@link #line}, and after a yes one more line for each note. */
  public static String full(StopAnswer answer) {
    StringBuilder text = new StringBuilder(line(answer)).append('\n');
    if (answer.allowed()) {
      for (StopReason note : answer.reasons().subList(1, answer.reasons().size())) {
        text.append("note: ").append(OneLine.of(reason(note))).append('\n');
      }
    }
    return text.toString();
  }

  /** A table of answers, with a heading. */
  public static String table(List<StopAnswer> answers) {
    int clusters = width(answers.stream().map(StopText::cluster).toList(), "cluster");
    int members = width(answers.stream().map(StopAnswer::member).toList(), "member");
    int words = "unknown".length();
    StringBuilder table = new StringBuilder();
    row(table, "cluster", clusters, "member", members, "answer", words, "reason");
    for (StopAnswer answer : answers) {
      row(
          table,
          OneLine.of(cluster(answer)),
          clusters,
          OneLine.of(answer.member()),
          members,
          answer.verdict().key(),
          words,
          OneLine.of(join(decisive(answer))));
    }
    return table.toString();
  }

  private static void row(
      StringBuilder table,
      String one,
      int first,
      String two,
      int second,
      String three,
      int third,
      String rest) {
    table
        .append(padded(one, first + GAP))
        .append(padded(two, second + GAP))
        .append(padded(three, third + GAP))
        .append(rest)
        .append('\n');
  }

  private static String padded(String text, int width) {
    return text + " ".repeat(Math.max(0, width - text.codePointCount(0, text.length())));
  }

  private static int width(List<String> texts, String heading) {
    return texts.stream()
        .mapToInt(text -> OneLine.of(text).length())
        .reduce(heading.length(), Math::max);
  }

  private static String cluster(StopAnswer answer) {
    return answer.cluster() == null ? "" : answer.cluster();
  }

  /** Only the reasons for the verdict: milder ones matter once these are gone. */
  private static List<StopReason> decisive(StopAnswer answer) {
    return answer.reasons().stream()
        .filter(reason -> reason.verdict() == answer.verdict())
        .toList();
  }

  private static String join(List<StopReason> reasons) {
    return reasons.stream().map(StopText::reason).collect(Collectors.joining("; "));
  }

  private static String reason(StopReason reason) {
    return reason.advice() == null ? reason.text() : reason.text() + " (" + reason.advice() + ")";
  }
}
