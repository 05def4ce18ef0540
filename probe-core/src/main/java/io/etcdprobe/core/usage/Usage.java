package io.etcdprobe.core.usage;

/**
 * What an account used up to a reading.
 *
 * @param pid one of its processes, that with the largest use; 0 if unknown
 * @param fromNanos since when: the reading before, or the start of a process that began later.
 *     Monotonic nanoseconds
 * @param amounts what it used since then
 * @param unlocatedBytes what it wrote besides, to a disk that is unknown
 */
public record Usage(
    Account account, int pid, long fromNanos, Amounts amounts, long unlocatedBytes) {

  /** A use without writes to an unknown disk. */
  public Usage(Account account, int pid, long fromNanos, Amounts amounts) {
    this(account, pid, fromNanos, amounts, 0);
  }
}
