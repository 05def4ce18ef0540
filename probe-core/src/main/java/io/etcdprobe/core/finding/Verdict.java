package io.etcdprobe.core.finding;

import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.timeline.Harm;
import java.util.stream.Stream;

/**
 * Decides the status of a {@link WatchReport}, which covers only the present (decision 0073). A
 * past incident has its own status, and {@code CheckReport} combines the two.
 */
public final class Verdict {

  private Verdict() {}

  /**
   * Returns the status. Harm sets the least severity, a risk can only raise it, and OK needs
   * coverage.
   *
   * @param harm what clients lost
   * @param risk how the causes are rated, including those that have done no harm yet
   * @param covered whether the sources could have seen harm
   */
  public static Status of(Stream<Harm.Kind> harm, Status risk, boolean covered) {
    return harm.map(Harm.Kind::least)
        .reduce(covered ? Status.OK : Status.UNKNOWN, Status::worse)
        .worse(risk);
  }
}
