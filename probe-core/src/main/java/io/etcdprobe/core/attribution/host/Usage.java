package io.etcdprobe.core.attribution.host;

/**
 * What an account used up to a reading.
 *
 * @param pid one of its processes, that with the largest use; 0 if unknown
 * @param fromNanos since when: the reading before, or the start of a process that began later.
 *     Monotonic nanoseconds
 * @param amounts what it used since then
 * @param unlocatedBytes what it wrote besides, to a disk that is unknown
 * @param doubtfulBytes the part of its written bytes that its system calls do not explain. It wrote
 *     them through mapped memory or asynchronously, or not at all: Linux counts a whole folio of up
 *     to 2 MB when one page of it changes
 */
public record Usage(
    Account account,
    int pid,
    long fromNanos,
    Amounts amounts,
    long unlocatedBytes,
    long doubtfulBytes) {

  /** A use without writes to an unknown disk. */
  public Usage(Account account, int pid, long fromNanos, Amounts amounts) {
    this(account, pid, fromNanos, amounts, 0, 0);
  }

  /** Returns the written bytes that both the kernel's counter and its system calls show. */
  long confirmedBytes() {
    return amounts.writtenBytes() - doubtfulBytes;
  }
}
