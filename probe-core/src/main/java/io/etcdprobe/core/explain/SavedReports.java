package io.etcdprobe.core.explain;

import io.etcdprobe.core.explain.event.Event.Origin;
import io.etcdprobe.core.watch.history.LeaderChange;
import io.etcdprobe.core.watch.history.RecordedFinding;
import java.util.List;
import java.util.Map;

/**
 * What the JSON lines of {@code watch} or a sidecar say. Unlike a history, they have no periods.
 *
 * @param findings the warnings and the critical findings
 * @param leaderChanges the leader changes, each with the line that shows it
 */
public record SavedReports(List<Entry> findings, Map<LeaderChange, Origin> leaderChanges) {
  /** No lines at all. */
  public static final SavedReports NONE = new SavedReports(List.of(), Map.of());

  /**
   * One finding over its whole life.
   *
   * @param origin its first line
   * @param ended whether a line shows its end
   * @param lasts whether it goes on at the end of its file
   */
  public record Entry(RecordedFinding finding, Origin origin, boolean ended, boolean lasts) {
    /** Returns a copy that does not last, and whose end was seen or not. */
    public Entry closed(boolean seen) {
      return new Entry(finding, origin, seen, false);
    }
  }
}
