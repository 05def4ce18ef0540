package io.etcdprobe.export.html;

import io.etcdprobe.core.common.limit.Status;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The view model of {@code watch/strip.jte}, which shows a cluster's status over time.
 *
 * @param minutes the worst status of each minute, oldest first. An entry is empty if there was no
 *     report in that minute.
 */
public record StatusStrip(List<Optional<Status>> minutes) {

  /** A sequence of consecutive minutes with the same status. */
  public record Run(StatusStyle look, int from, int length) {}

  /**
   * Groups consecutive minutes with the same status, oldest first. Minutes without a report are
   * omitted.
   */
  public List<Run> runs() {
    List<Run> runs = new ArrayList<>();
    int from = 0;
    for (int i = 1; i <= minutes.size(); i++) {
      Optional<Status> status = minutes.get(from);
      if (i == minutes.size() || !minutes.get(i).equals(status)) {
        if (status.isPresent()) {
          runs.add(new Run(StatusStyle.of(status.get()), from, i - from));
        }
        from = i;
      }
    }
    return runs;
  }

  /**
   * Describes the status history in words. The text is used for screen readers and as a tooltip.
   */
  public String description() {
    List<Run> runs = runs();
    return runs.isEmpty()
        ? "No history yet"
        : runs.stream()
            .map(run -> run.look().word() + " for " + run.length() + "m")
            .collect(Collectors.joining(", then "));
  }
}
