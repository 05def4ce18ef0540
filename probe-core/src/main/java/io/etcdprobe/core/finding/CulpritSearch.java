package io.etcdprobe.core.finding;

import io.etcdprobe.core.common.text.Step;
import java.util.stream.Stream;

/** The commands with which a user looks for a culprit that etcd-probe has not named. */
public final class CulpritSearch {

  public static final String DISK = "sudo pidstat -d 1 5";
  public static final String MEMORY = "ps -eo rss,pid,comm --sort=-rss | head";

  private CulpritSearch() {}

  /** Returns whether the step runs one of these commands. */
  public static boolean is(Step step) {
    return Stream.of(DISK, MEMORY).anyMatch(command -> step.equals(Step.run(step.text(), command)));
  }
}
