package io.etcdprobe.lab.bench.fidelity;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.lab.bench.fidelity.DescriptorWatch.Role;
import io.etcdprobe.lab.bench.figures.LatencyStatistic;
import org.junit.jupiter.api.Test;

class SyncStatisticsTest {

  private static final int WAL = 7;
  private static final int DATABASE = 9;

  /** The statistics under test, for the window from 1s to 2s. */
  private final SyncStatistics account =
      new SyncStatistics(
          1_000_000_000L,
          2_000_000_000L,
          (descriptor, micros) ->
              switch (descriptor.intValue()) {
                case WAL -> Role.WAL;
                case DATABASE -> Role.DATABASE;
                default -> Role.OTHER;
              });

  private void line(int thread, String time, String call) {
    account.accept("etcd-" + thread + " [000] ..... " + time + ": sys_" + call);
  }

  @Test
  void usesThreadIdToMatchStartAndEndOfEachSync() {
    line(1, "1.100000", "fdatasync(fd: 7)");
    line(2, "1.100100", "fdatasync(fd: 9)");
    line(1, "1.100300", "fdatasync -> 0x0");
    line(2, "1.100600", "fdatasync -> 0x0");

    assertThat(LatencyStatistic.MAX.of(account.of(Role.WAL).syncs) / 1000).isBetween(299.7, 300.3);
    assertThat(LatencyStatistic.MAX.of(account.of(Role.DATABASE).syncs) / 1000)
        .isBetween(499.5, 500.5);
  }

  @Test
  void measuresCpuWaitDuringSync() {
    line(1, "1.100000", "fdatasync(fd: 7)");
    account.accept(
        "x-9 [000] d..2. 1.100200: sched_waking: comm=etcd pid=1 prio=120 target_cpu=000");
    account.accept(switched("1.100250", 9, "S", 1));
    account.accept(switched("1.100300", 1, "R", 9));
    account.accept(switched("1.100400", 9, "S", 1));
    line(1, "1.100500", "fdatasync -> 0x0");

    assertThat(account.of(Role.WAL).bySecond.getFirst())
        .containsExactly(new SyncStatistics.Sync(500, 150));
  }

  private static String switched(String time, int from, String state, int to) {
    return ("x-9 [000] d..2. %s: sched_switch: prev_comm=x prev_pid=%d prev_prio=120 prev_state=%s"
            + " ==> next_comm=y next_pid=%d next_prio=120")
        .formatted(time, from, state, to);
  }

  @Test
  void ignoresSyncsThatCrossTheWindowBoundary() {
    line(1, "0.999999", "fdatasync(fd: 7)");
    line(1, "1.000100", "fdatasync -> 0x0");
    line(1, "1.999999", "fdatasync(fd: 7)");
    line(1, "2.000001", "fdatasync -> 0x0");

    assertThat(account.of(Role.WAL).syncs.getTotalCount()).isZero();
  }

  @Test
  void ignoresSyncsThatFailedOrHaveNoStartInTheTrace() {
    line(1, "1.100000", "fdatasync -> 0x0");
    line(1, "1.200000", "fdatasync(fd: 7)");
    line(1, "1.200100", "fdatasync -> 0xfffffffffffffffb");

    assertThat(account.of(Role.WAL).syncs.getTotalCount()).isZero();
  }

  @Test
  void countsWritesAndTheirBytesByFile() {
    line(1, "1.100000", "write(fd: 7, buf: 0x5649ac85d230, count: 0x270)");
    line(1, "1.100001", "write -> 0x270");
    line(2, "1.100002", "pwrite64(fd: 9, buf: 0x5649ac85d230, count: 0x1000, pos: 0x4000)");

    assertThat(account.of(Role.WAL).writtenBytes).isEqualTo(624);
    assertThat(account.of(Role.WAL).writes).isEqualTo(1);
    assertThat(account.of(Role.DATABASE).writtenBytes).isEqualTo(4096);
  }

  @Test
  void isIncompleteWhenKernelLostTraceEvents() {
    assertThat(account.complete()).isTrue();

    account.accept("CPU:0 [LOST 3 EVENTS]");

    assertThat(account.complete()).isFalse();
  }

  @Test
  void recognizesEtcdFilesByPath() {
    assertThat(Role.of("/d/member/wal/0000000000000000-0000000000000000.wal")).isEqualTo(Role.WAL);
    assertThat(Role.of("/d/member/wal/0.tmp (deleted)")).isEqualTo(Role.WAL);
    assertThat(Role.of("/d/member/snap/db (deleted)")).isEqualTo(Role.DATABASE);
    assertThat(Role.of("socket:[4711]")).isEqualTo(Role.OTHER);
  }
}
