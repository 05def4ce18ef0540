package io.etcdprobe.export.text.disk;

/** Whole outputs, as a person reads them. */
final class Expected {
  static final String HEALTHY =
      """
      latency             count     mean      p50      p90      p99    p99.9      max
      write                9000    20µs    20µs    20µs    20µs    20µs    20µs
      fdatasync            9000   504µs   500µs   500µs   500µs     4ms     4ms
      whole proposal       9000   504µs   500µs   500µs   500µs     4ms     4ms
      bbolt commit          600  2.07ms     2ms     2ms     6ms     6ms     6ms

      fdatasync
          200µs
          500µs  ████████████████████████████████████████████████ 8990 (99.9%)
            1ms
            2ms  ▏ 10 (0.11%)

      meanwhile
        this process   an idle thread woke 50µs late at p99, 2ms at most; 2 garbage
                       collections of 3ms in all; the writer waited 40ms for a
                       processor
        host           Linux 6.1.0, 4 processors; steal 1.23%; some task waited for
                       cpu 2.00%, i/o 30.0%, memory 0% of the time
        device         nvme0n1: 20000 writes of 90 MB, 12 MB of it journal, metadata
                       and others; 1.2 bytes for each durable one; 9700 flushes of
                       82.5µs; 12 reads; busy 25.0%
        others wrote   jbd2/x?[1m (812) 4 MB
        outliers       7 writes over 5ms: 2 while the whole host paused, 1 while this
                       process did

      judgement
        pass         fdatasync p99 is 500µs (95%: 500µs to 500µs), within 10ms
        pass         bbolt commit p99 is 6ms (95%: 2ms to 6ms), within 25ms
        pass         1984 durable sequential writes per second (95%: 1984 to 1985),
                     at least the 500 of a busy cluster
        pass         no stall beyond the heartbeat interval of 100ms in 60s (95%:
                     fewer than one in 20s)
        forecast     no stall beyond 100ms in 60s: fewer than 4,300 a day (95%);
                     3h without one would exclude one an hour

      PASS: etcd will see an fdatasync p99 of 500µs here, 20 times below the bound of
      10ms, and it was not stalled once in 60s (95.0% sure)
      """;

  static final String STALLING =
      """
      latency             count     mean      p50      p90      p99    p99.9      max
      write                9000    20µs    20µs    20µs    20µs    20µs    20µs
      fdatasync            8998  9.76ms     1ms    80ms    80ms    80ms    80ms
      whole proposal       8998  9.76ms     1ms    80ms    80ms    80ms    80ms
      bbolt commit          600  2.07ms     2ms     2ms     6ms     6ms     6ms

      fdatasync
          500µs
            1ms  ████████████████████████████████████████████████ 8000 (88.9%)
            2ms
            5ms
           10ms  ── bound for its p99 ───────────────────────────
           10ms
           20ms
           50ms  ██████ 998 (11.1%)

      stalls over 100ms: 2
        03:04:08.678   120ms in fdatasync of the WAL, the whole host's, beyond H
        03:04:35.678   2s in fdatasync of the WAL, the disk's, beyond (2E-1)H

      meanwhile
        this process   an idle thread woke 50µs late at p99, 2ms at most; 2 garbage
                       collections of 3ms in all; the writer waited 40ms for a
                       processor
        host           Linux 6.1.0, 4 processors; steal 1.23%; some task waited for
                       cpu 2.00%, i/o 30.0%, memory 0% of the time
        device         nvme0n1: 20000 writes of 90 MB, 12 MB of it journal, metadata
                       and others; 1.2 bytes for each durable one; 9700 flushes of
                       82.5µs; 12 reads; busy 25.0%
        others wrote   jbd2/x?[1m (812) 4 MB
        outliers       7 writes over 5ms: 2 while the whole host paused, 1 while this
                       process did

      judgement
        fail         2 stalls, the longest 2s in fdatasync of the WAL: beyond (2E-1)H
                     = 1.9s, a leader loses its leadership
        fail         fdatasync p99 is 80ms (95%: 80ms to 80ms), beyond 50ms
        warn         102 durable sequential writes per second (95%: 102 to 103),
                     below the 500 of a busy cluster
        warn         mounted with nobarrier: remount with barriers
        pass         bbolt commit p99 is 6ms (95%: 2ms to 6ms), within 25ms
        impact       A stall of 2s on the leader can trigger an election, and API
                     writes sent during it fail after 7s.
        forecast     a day of a leader here, estimated from 2 stalls in 60s (95%):
                     35 to 17,000 late heartbeats, 36 to 8,000 lost leaderships, at
                     least 83.6s without writes
        advice       --heartbeat-interval=450 --election-timeout=4500 on every member:
                     the longest stall in 60s took 2s; this timing carries 4s, but
                     a dead leader is noticed only after 4.5s or more

      FAIL: 2 stalls, the longest 2s in fdatasync of the WAL: beyond (2E-1)H = 1.9s,
      a leader loses its leadership, and 1 more (over 99.9% sure)
      """;

  static final String HEADER =
      """
      Measuring fdatasync as etcd does it in /var/lib/etcd: 150 writes/s of 2300 B for
      at most 60s after 2s of warm-up, and back to back for at most 10s. Ctrl-C
      ends it early.

        file system    ext4 from /dev/nvme0n1p2 at / (relatime), 400 GB of 500 GB free
        device         nvme0n1p2 of nvme0n1, Samsung SSD 990, 512 GB, solid state,
                       scheduler none, cache write back, FUA, blocks 512/4096 B
        warning        mounted with nobarrier: remount with barriers
        found          removed .etcd-probe-1-2, which a killed run had left

      """;

  private Expected() {}
}
