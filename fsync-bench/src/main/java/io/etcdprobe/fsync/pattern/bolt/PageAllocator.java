package io.etcdprobe.fsync.pattern.bolt;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

/**
 * Allocates pages as bbolt does. Reuses free pages if enough of them are adjacent, and otherwise
 * extends the file.
 *
 * <p>etcd keeps a read transaction open, which can still read a page after a commit has replaced
 * it. A replaced page therefore becomes free two commits later (bbolt: db.go beginRWTx, freelist
 * release). Free pages are picked at random, because bbolt picks them in the effectively random
 * order of a Go map.
 */
final class PageAllocator {

  private final SplittableRandom random;
  private final Map<Integer, List<Long>> free = new HashMap<>();
  private final Deque<List<Run>> pending = new ArrayDeque<>();
  private List<Run> freedNow = new ArrayList<>();
  private long end;

  private record Run(long first, int count) {}

  /**
   * Creates an allocator with no free pages.
   *
   * @param end the first page number that has never been used
   */
  PageAllocator(long end, SplittableRandom random) {
    this.end = end;
    this.random = random;
  }

  /** Allocates {@code count} adjacent pages and returns the number of the first one. */
  long allocate(int count) {
    List<Long> fitting = free.getOrDefault(count, List.of());
    if (fitting.isEmpty()) {
      long page = end;
      end += count;
      return page;
    }
    int pick = random.nextInt(fitting.size());
    long page = fitting.get(pick);
    fitting.set(pick, fitting.getLast());
    fitting.removeLast();
    return page;
  }

  /** Frees adjacent pages that the current commit replaced. */
  void free(long first, int count) {
    freedNow.add(new Run(first, count));
  }

  /** Ends a commit. Pages that were freed two commits ago can be used again. */
  void committed() {
    pending.addLast(freedNow);
    freedNow = new ArrayList<>();
    if (pending.size() > 2) {
      for (Run run : pending.removeFirst()) {
        free.computeIfAbsent(run.count, count -> new ArrayList<>()).add(run.first);
      }
    }
  }

  /**
   * Returns the first page number that has never been used. The file must extend up to that page.
   */
  long end() {
    return end;
  }
}
