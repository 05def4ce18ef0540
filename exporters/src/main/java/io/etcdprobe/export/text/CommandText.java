package io.etcdprobe.export.text;

import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.common.timing.ElectionTiming;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;

/** Builds an etcd-probe command line that can be pasted into a shell. */
public final class CommandText {

  private final List<String> words = new ArrayList<>(List.of("etcd-probe"));

  /** Starts a command line with a subcommand, such as {@code disk}. */
  public CommandText(String... command) {
    words.addAll(List.of(command));
  }

  /** Appends a flag or an argument. */
  public void add(String word) {
    words.add(word);
  }

  /** Appends {@code --option=value}. */
  public void add(String option, String value) {
    words.add("--" + option + "=" + value);
  }

  /** Appends the timing options, unless they have etcd's default values. */
  public void timing(ElectionTiming timing) {
    if (!timing.equals(ElectionTiming.DEFAULT)) {
      add("heartbeat-interval", duration(timing.heartbeatNanos()));
      add("election-timeout", duration(timing.election().toNanos()));
    }
  }

  /** Formats nanoseconds as an option's value: {@code 60s}, {@code 100ms} or {@code 1.5ms}. */
  public static String duration(long nanos) {
    boolean whole = nanos % 1_000_000_000 == 0;
    return BigDecimal.valueOf(nanos, whole ? 9 : 6).stripTrailingZeros().toPlainString()
        + (whole ? "s" : "ms");
  }

  /** Formats the heartbeat interval and election timeout as etcd flags, which take milliseconds. */
  public static String etcdFlags(ElectionTiming timing) {
    return String.join(" ", timing.flags());
  }

  /** Returns a step that shows {@link #etcdFlags} in place of a command. */
  public static Step flagsStep(String text, ElectionTiming timing) {
    return Step.of(text).script(etcdFlags(timing));
  }

  /** Returns a step that runs this command. */
  public Step step(String text) {
    return new Step(text, words);
  }

  @Override
  public String toString() {
    return StepText.command(words);
  }
}
