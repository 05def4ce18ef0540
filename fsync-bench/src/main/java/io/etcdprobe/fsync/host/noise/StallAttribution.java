package io.etcdprobe.fsync.host.noise;

import io.etcdprobe.core.common.stall.StallOrigin;

/**
 * Determines the origin of a stall (disk, host or this process) from simultaneous pauses.
 *
 * <p>The criterion is how much of the stall the pauses cover. If a disk stalls for 300 ms and a
 * thread wakes up 2 ms late meanwhile, the disk is the origin. Garbage collections are pauses of
 * this process. Late wake-ups of a sleeping thread and stolen processor time are pauses of the
 * host, unless a collection explains the stall.
 *
 * @param own this process's garbage collections, and the times in which its control group had no
 *     processor time left
 * @param hiccups late wake-ups of a sleeping thread
 * @param steal times of stolen processor time (the hypervisor ran another guest)
 */
record StallAttribution(PauseLog own, PauseLog hiccups, PauseLog steal) {

  /** Pauses must cover more than this part of a stall to explain it. */
  static final double EXPLAINED = 0.5;

  StallOrigin originOf(long start, long end) {
    if (own.covered(start, end) > EXPLAINED) {
      return StallOrigin.PROBE;
    }
    return hiccups.covered(start, end) > EXPLAINED || steal.covered(start, end) > EXPLAINED
        ? StallOrigin.HOST
        : StallOrigin.DISK;
  }
}
