package io.etcdprobe.core.attribution.host;

/**
 * The resource usage of one account in the interval that ends at a reading.
 *
 * @param pid the ID of its process with the highest usage, or 0 if unknown
 * @param fromNanos the start of the interval in monotonic nanoseconds, which is the previous
 *     reading, or the process start if that was later
 * @param amounts the usage since that time
 * @param unlocatedBytes additional bytes written to an unknown disk
 * @param doubtfulBytes the written bytes that its system calls do not explain. They were written
 *     through mapped memory, asynchronously, or not at all, because Linux counts a whole folio of
 *     up to 2 MB when one page of it changes
 */
public record Usage(
    Account account,
    int pid,
    long fromNanos,
    Amounts amounts,
    long unlocatedBytes,
    long doubtfulBytes) {

  /** Creates a usage with no unlocated or doubtful bytes. */
  public Usage(Account account, int pid, long fromNanos, Amounts amounts) {
    this(account, pid, fromNanos, amounts, 0, 0);
  }

  /**
   * Returns the written bytes that appear in both the kernel's I/O counter and the account's system
   * calls.
   */
  long confirmedBytes() {
    return amounts.writtenBytes() - doubtfulBytes;
  }
}
