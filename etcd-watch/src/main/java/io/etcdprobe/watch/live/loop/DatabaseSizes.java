package io.etcdprobe.watch.live.loop;

import io.etcdprobe.core.member.MetricsReading;
import io.etcdprobe.core.member.ReadResult;
import io.etcdprobe.core.watch.fact.Growth;
import io.etcdprobe.core.watch.window.DatabaseSize;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the history of a member's database size for longer than the metrics responses are kept. The
 * history is reset when the member restarts, because a restored database has a different size. This
 * class is thread-safe.
 */
final class DatabaseSizes {

  /** The minimum time between two recorded sizes, which limits the history to about 600 entries. */
  private static final long MIN_INTERVAL_NANOS = 1_900_000_000L;

  private final Deque<DatabaseSize> sizes = new ArrayDeque<>();
  private @Nullable MetricsReading before;

  /** Records the database size from a metrics response, if the response contains the size. */
  synchronized void see(ReadResult<MetricsReading> outcome) {
    MetricsReading now = outcome.answer();
    DatabaseSize size = DatabaseSize.of(outcome);
    if (now == null || size == null) {
      return;
    }
    if (before != null && !now.sameProcess(before)) {
      sizes.clear();
    }
    before = now;
    if (sizes.isEmpty() || size.nanos() - sizes.getLast().nanos() >= MIN_INTERVAL_NANOS) {
      sizes.addLast(size);
    }
    while (size.nanos() - sizes.getFirst().nanos() > Growth.KEPT_NANOS) {
      sizes.removeFirst();
    }
  }

  /** Clears the history, because the time since the last recorded size is unknown. */
  synchronized void clear() {
    sizes.clear();
  }

  /** Returns the sizes recorded since the member last started, oldest first. */
  synchronized List<DatabaseSize> all() {
    return List.copyOf(sizes);
  }
}
