package io.etcdprobe.lab.backtest;

import io.etcdprobe.lab.report.Table;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.ToDoubleFunction;

/** Compares each method's choice with what happened next. */
record Score(List<RecordedRun> runs) {

  /** Less lost time than this is noise, so no choice is wrong. */
  private static final double LEAST_SECONDS = 0.5;

  /**
   * Returns whether another member did more than twice the harm. Elections decide if there were
   * any, and the clients' lost time otherwise.
   */
  static boolean isWrong(Map<String, RecordedRun.Harm> harms, String chosen) {
    boolean elected = harms.values().stream().anyMatch(each -> each.elections() > 0);
    ToDoubleFunction<RecordedRun.Harm> harm =
        elected ? RecordedRun.Harm::elections : RecordedRun.Harm::lostSeconds;
    double most = harms.values().stream().mapToDouble(harm).max().orElseThrow();
    return most >= LEAST_SECONDS
        && most > 2 * harm.applyAsDouble(Objects.requireNonNull(harms.get(chosen)));
  }

  /** Counts the runs in which a method is wrong. */
  int wrong(Method method) throws IOException {
    int wrong = 0;
    for (RecordedRun run : runs) {
      wrong += isWrong(run.harms(), method.choose(run)) ? 1 : 0;
    }
    return wrong;
  }

  String text() throws IOException {
    Table each =
        new Table(
            "Each member's habit, elections and lost seconds", "Seed", "m1", "m2", "m3", "Wrong");
    for (RecordedRun run : runs) {
      List<String> wrong = new ArrayList<>();
      for (Method method : Method.values()) {
        String chosen = method.choose(run);
        if (isWrong(run.harms(), chosen)) {
          wrong.add(name(method) + " (" + chosen + ")");
        }
      }
      each.row(
          run.seed(), cell(run, "m1"), cell(run, "m2"), cell(run, "m3"), String.join(", ", wrong));
    }
    Table total = new Table("In " + runs.size() + " runs", "Method", "Wrong");
    for (Method method : Method.values()) {
      total.row(name(method), wrong(method));
    }
    return each.text() + "\n" + total.text();
  }

  private static String cell(RecordedRun run, String member) {
    RecordedRun.Harm harm = Objects.requireNonNull(run.harms().get(member));
    String habit = name(Objects.requireNonNull(run.habits().get(member)));
    return String.format(Locale.ROOT, "%s %d %.1f", habit, harm.elections(), harm.lostSeconds());
  }

  private static String name(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT).replace('_', ' ');
  }
}
