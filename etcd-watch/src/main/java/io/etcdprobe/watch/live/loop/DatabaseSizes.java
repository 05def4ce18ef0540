package io.etcdprobe.watch.live.loop;

import io.etcdprobe.core.watch.fact.QuotaForecast;
import io.etcdprobe.core.watch.member.MetricsReading;
import io.etcdprobe.core.watch.member.ReadResult;
import io.etcdprobe.core.watch.window.DatabaseSize;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * How large a member's database was, kept longer than readings. It begins anew with each process,
 * as a restored database has another size. Any thread may use it.
 */
final class DatabaseSizes {

  /** Least time between two sizes. So there are some 600 at most. */
  private static final long APART_NANOS = 1_900_000_000L;

  private final Deque<DatabaseSize> sizes = new ArrayDeque<>();
  private @Nullable MetricsReading before;

  /** Takes the size in a reading, if there is one. */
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
    if (sizes.isEmpty() || size.nanos() - sizes.getLast().nanos() >= APART_NANOS) {
      sizes.addLast(size);
    }
    while (size.nanos() - sizes.getFirst().nanos() > QuotaForecast.KEPT_NANOS) {
      sizes.removeFirst();
    }
  }

  /** Begins anew, as the time since the last reading is unknown. */
  synchronized void clear() {
    sizes.clear();
  }

  /** Those of the present process, oldest first. */
  synchronized List<DatabaseSize> all() {
    return List.copyOf(sizes);
  }
}
