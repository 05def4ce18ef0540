package io.etcdprobe.core.incident.evidence;

import io.etcdprobe.core.common.text.SecretNames;
import java.util.Comparator;
import org.jspecify.annotations.Nullable;

/**
 * A warning in etcd's log that is not part of any incident.
 *
 * @param first the first line with this message
 * @param count the number of such lines
 * @param meaning what the message means; null if it is unknown
 * @param harmless whether the message is known to need no action
 * @param sample the first line with the text that a client chose, in printable ASCII; null if the
 *     message has no such text. It is not evidence of anything
 */
public record CountedWarning(
    LoggedError first,
    long count,
    @Nullable String meaning,
    boolean harmless,
    @Nullable String sample) {

  /** Hides the names of Secrets in the sample. */
  public CountedWarning {
    sample = sample == null ? null : SecretNames.hideInText(sample);
  }

  /** Puts unknown messages first and harmless ones last, and sorts them by their count. */
  public static final Comparator<CountedWarning> MOST_RELEVANT_FIRST =
      Comparator.comparing((CountedWarning each) -> each.meaning != null)
          .thenComparing(CountedWarning::harmless)
          .thenComparingLong(each -> -each.count);
}
