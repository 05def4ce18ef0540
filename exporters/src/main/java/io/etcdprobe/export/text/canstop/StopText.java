package io.etcdprobe.export.text.canstop;

import io.etcdprobe.core.availability.StopHold;
import io.etcdprobe.core.canstop.StopAnswer;
import io.etcdprobe.core.canstop.StopReason;
import io.etcdprobe.core.canstop.StopVerdict;
import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.common.text.OneLine;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.export.text.Page;
import io.etcdprobe.export.text.StepText;
import io.etcdprobe.export.text.Style;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Formats the results of {@code can-stop}. */
public final class StopText {

  private StopText() {}

  /** Returns the verdict, its reasons and their advice on one line, for the log of a wait. */
  public static String line(StopAnswer answer) {
    return OneLine.of(
        StepText.line(
            answer.verdict().key() + headline(answer),
            advice(answer)
                .flatMap(List::stream)
                .filter(step -> step.action() != Step.Action.WAIT)
                .toList()));
  }

  /** Returns the reasons that determine the verdict, without their advice. */
  public static String reasons(StopAnswer answer) {
    return texts(decisive(answer));
  }

  /** Returns the verdict and its reasons, followed by notes or the next step. */
  public static String full(StopAnswer answer, Style style) {
    StringBuilder text = new StringBuilder();
    Page page = new Page(text, style);
    String word = answer.verdict().key();
    page.prefixed(painted(answer, word, style), word.length(), OneLine.of(headline(answer)));
    List<StopReason> notes =
        answer.allowed() || style.verbose()
            ? answer.reasons().subList(decisive(answer).size(), answer.reasons().size())
            : List.of();
    StopHold hold = answer.hold();
    if (!answer.allowed() || !notes.isEmpty() || hold != null) {
      page.blank();
    }
    if (answer.allowed() && hold != null) {
      page.footer("Hold", OneLine.of(hold.text()) + ". To end it sooner, use --release.");
    }
    for (StopReason note : notes) {
      page.footer("Note", Step.concat(List.of(Step.of(sentence(note))), note.advice()));
    }
    if (!answer.allowed()) {
      List<List<Step>> advice = advice(answer).toList();
      (advice.isEmpty() ? List.of(generalAdvice(answer)) : advice)
          .forEach(each -> page.footer("Next", each));
    }
    return text.toString();
  }

  private static List<Step> generalAdvice(StopAnswer answer) {
    Step wait = Step.of("To wait for a yes, add --wait 5m.");
    Step check = Step.run("To see what is wrong", "sudo etcd-probe check");
    return answer.verdict() == StopVerdict.UNKNOWN
        ? List.of(check)
        : answer.hold() != null ? List.of(wait) : List.of(wait, check);
  }

  private static String headline(StopAnswer answer) {
    return ": " + answer.member() + ": " + texts(decisive(answer));
  }

  /** Returns the reasons that determine the verdict. They come first in the list of reasons. */
  private static List<StopReason> decisive(StopAnswer answer) {
    return answer.reasons().stream()
        .filter(reason -> reason.verdict() == answer.verdict())
        .limit(answer.allowed() ? 1 : Long.MAX_VALUE)
        .toList();
  }

  private static String painted(StopAnswer answer, String word, Style style) {
    return style.status(
        switch (answer.verdict()) {
          case YES -> Status.OK;
          case NO -> Status.CRITICAL;
          case UNKNOWN -> Status.UNKNOWN;
        },
        word);
  }

  private static String texts(List<StopReason> reasons) {
    return reasons.stream().map(StopReason::text).collect(Collectors.joining("; "));
  }

  private static Stream<List<Step>> advice(StopAnswer answer) {
    return decisive(answer).stream()
        .map(StopReason::advice)
        .filter(steps -> !steps.isEmpty())
        .distinct();
  }

  /** Returns a reason as a sentence. An objection may start with a name, which keeps its case. */
  private static String sentence(StopReason reason) {
    String text = reason.text() + ".";
    return reason.verdict() == StopVerdict.YES
        ? Character.toUpperCase(text.charAt(0)) + text.substring(1)
        : "Also, " + text;
  }
}
