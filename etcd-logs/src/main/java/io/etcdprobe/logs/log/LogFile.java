package io.etcdprobe.logs.log;

import io.etcdprobe.core.incident.event.TimeRange;
import org.jspecify.annotations.Nullable;

/**
 * The file that is being read.
 *
 * @param source the file name to show to the user
 * @param head the start of the file
 * @param times the parser for all of its timestamps, so that one without a year can take the year
 *     from another line
 * @param range the requested time range
 */
record LogFile(String source, String head, TimestampParser times, TimeRange range) {

  /** Returns whether a time, in nanoseconds since the epoch, is in the requested range. */
  boolean inTimeRange(long at) {
    return at >= range.fromNanos() && at <= range.toNanos();
  }

  /** Returns whether a line that is not in etcd's format is in the range or has no timestamp. */
  boolean inTimeRange(String line) {
    Timestamp time = time(line);
    return time == null || inTimeRange(time.nanos());
  }

  /** Returns the time of a line that is not in etcd's format, or null if it has none. */
  @Nullable Timestamp time(String line) {
    Timestamp klog = times.klog(line);
    return klog == null ? times.first(line) : klog;
  }
}
