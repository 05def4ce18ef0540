package io.etcdprobe.core.disk.compare;

import io.etcdprobe.core.common.json.Keyed;
import java.util.Locale;

/** How a run compares with another one. */
public enum ComparisonOutcome implements Keyed {
  /** Better, and chance does not explain it. */
  BETTER,

  /** Chance may explain the difference. */
  NO_DIFFERENCE,

  /** Worse, and chance does not explain it. */
  WORSE;

  @Override
  public String key() {
    return name().toLowerCase(Locale.ROOT);
  }
}
