package io.etcdprobe.core.disk.ioping;

/** A label for an unusual request. */
public enum Notice {
  /** A warm-up request, which is excluded from the statistics. */
  WARMUP("warmup"),

  /** A request faster than the minimum valid time, which is excluded from the statistics. */
  TOO_FAST("too fast"),

  /** A request slower than the maximum valid time, which is excluded from the statistics. */
  TOO_SLOW("too slow"),

  /** A request that took less than half the average so far. */
  FAST("fast"),

  /** A request that took more than twice the average so far. */
  SLOW("slow"),

  /** A request that would have blocked, which RWF_NOWAIT forbids. */
  WOULD_WAIT("EAGAIN");

  private final String text;

  Notice(String text) {
    this.text = text;
  }

  /** Returns the label that is printed next to the request. */
  public String text() {
    return text;
  }
}
