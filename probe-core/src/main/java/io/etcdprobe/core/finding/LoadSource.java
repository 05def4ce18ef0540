package io.etcdprobe.core.finding;

import io.etcdprobe.core.common.json.Keyed;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The result of the search for the load behind a finding.
 *
 * @param kind what the search found
 * @param contributors the processes, cgroups or container runtime actions that caused disk, CPU or
 *     memory load during the latest stall, most important first; empty unless the kind is processes
 * @param steady a process that uses most of the resource, but did so before the stall too; null if
 *     there is none
 * @param discardedBytes the bytes that the disk discarded (TRIM), 0 or more. It is 0 unless they
 *     were more than usual
 * @param skipped whether the node has too many processes, open files or cgroups to examine them all
 */
public record LoadSource(
    Kind kind,
    List<Contributor> contributors,
    @Nullable Contributor steady,
    long discardedBytes,
    boolean skipped) {

  /** What the search found. */
  public enum Kind implements Keyed {
    /** Some processes used more of the resource than before. */
    PROCESSES,

    /** No process used more than before. */
    AS_BEFORE,
    /** The stalls began before the usage rose. */
    STALLED_FIRST,
    /** The usage rose, but no process accounts for it. */
    UNACCOUNTED,
    /** The usage rose, and a process that etcd-probe cannot read may account for it. */
    PARTLY_VISIBLE,
    /** etcd-probe cannot read the usage of any process. */
    NOT_VISIBLE,
    /** There is too little data. */
    UNKNOWN
  }

  public LoadSource {
    contributors = List.copyOf(contributors);
  }

  /** Returns a result that names processes. */
  public static LoadSource of(List<Contributor> contributors) {
    return new LoadSource(Kind.PROCESSES, contributors, null, 0, false);
  }

  /** Returns whether the search has shown that no process caused the stall. */
  public boolean rulesOutLoad() {
    return kind == Kind.AS_BEFORE || kind == Kind.STALLED_FIRST;
  }

  /** Returns the name of the main contributor, if the search found one. */
  public Optional<String> name() {
    return contributors.stream().findFirst().map(Contributor::name);
  }
}
