package io.etcdprobe.core.disk.compare;

import io.etcdprobe.core.common.json.Keyed;
import java.util.Locale;

/** The result of comparing one run with another. */
public enum ComparisonOutcome implements Keyed {
  /** The run is better by a statistically significant margin. */
  BETTER,

  /** The difference is not statistically significant. */
  NO_DIFFERENCE,

  /** The run is worse by a statistically significant margin. */
  WORSE;

  @Override
  public String key() {
    return name().toLowerCase(Locale.ROOT);
  }
}
