package io.etcdprobe.core.disk.compare;

import io.etcdprobe.core.common.json.Tool;
import java.util.List;

/**
 * A ranking of {@code disk} runs.
 *
 * @param tool the program that made the ranking
 * @param summary which run ranks first, and why
 * @param runs the runs, best first
 * @param notes caveats, one sentence each
 */
public record Comparison(Tool tool, String summary, List<ComparedRun> runs, List<String> notes) {

  /** Copies the lists. */
  public Comparison {
    runs = List.copyOf(runs);
    notes = List.copyOf(notes);
  }
}
