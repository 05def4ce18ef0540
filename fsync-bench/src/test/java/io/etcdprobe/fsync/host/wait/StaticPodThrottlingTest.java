package io.etcdprobe.fsync.host.wait;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.common.stall.Wait;
import io.etcdprobe.core.common.stall.WaitReason;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StaticPodThrottlingTest {

  private static final long SECOND = 1_000_000_000L;
  private static final String ETCD = "a".repeat(64);

  @TempDir Path root;
  private StaticPodThrottling throttling;

  @BeforeEach
  void linkTheContainer() throws IOException {
    link("etcd-cp-1_kube-system_etcd-" + ETCD);
    throttling = new StaticPodThrottling(root.resolve("cgroup"), root.resolve("log"));
  }

  private void link(String name) throws IOException {
    Files.createFile(
        Files.createDirectories(root.resolve("log/containers")).resolve(name + ".log"));
  }

  /** Writes a cgroup v2 that has been throttled for 98ms in each of some periods. */
  private void throttled(String name, int periods) throws IOException {
    Path group = Files.createDirectories(root.resolve("cgroup/kubepods.slice/" + name + ".scope"));
    Files.writeString(group.resolve("cpu.max"), "2000 100000\n");
    Files.writeString(
        group.resolve("cpu.stat"),
        "nr_periods 100\nnr_throttled %d\nthrottled_usec %d\n"
            .formatted(periods, periods * 98_000));
  }

  @Test
  void blamesTheLimitOnlyWhileItHoldsEtcdUpForMostOfTheTime() throws IOException {
    throttled("cri-containerd-" + ETCD, 10);
    assertThat(throttling.read(0)).isEmpty();

    throttled("cri-containerd-" + ETCD, 20);
    Wait held = throttling.read(SECOND).orElseThrow();
    throttled("cri-containerd-" + ETCD, 22);
    Wait busy = throttling.read(2 * SECOND).orElseThrow();

    assertThat(held.reason()).isEqualTo(WaitReason.CPU_LIMIT);
    assertThat(requireNonNull(held.detail()).limit()).isEqualTo("0.02 CPUs");
    assertThat(busy.reason()).isNull();
  }

  @Test
  void saysNothingAboutTheTimeBetweenDistantReads() throws IOException {
    throttled("cri-containerd-" + ETCD, 0);
    throttling.read(0);
    throttled("cri-containerd-" + ETCD, 600);

    assertThat(throttling.read(60 * SECOND)).isEmpty();
  }

  @Test
  void followsCgroupV1ThroughItsLinkAndPastTheMonitorOfCriO() throws IOException {
    Path top = Files.createDirectories(root.resolve("cgroup/cpu,cpuacct"));
    Files.createSymbolicLink(top.resolveSibling("cpu"), top.getFileName());
    Files.createDirectories(top.resolve("kubepods/crio-conmon-" + ETCD));
    Path group = Files.createDirectories(top.resolve("kubepods/crio-" + ETCD));
    Files.writeString(group.resolve("cpu.cfs_quota_us"), "2000\n");
    Files.writeString(group.resolve("cpu.cfs_period_us"), "100000\n");
    Files.writeString(group.resolve("cpu.stat"), "nr_throttled 0\nthrottled_time 0\n");
    throttling.read(0);
    Files.writeString(group.resolve("cpu.stat"), "nr_throttled 10\nthrottled_time 980000000\n");

    assertThat(throttling.read(SECOND).orElseThrow().reason()).isEqualTo(WaitReason.CPU_LIMIT);
  }

  @Test
  void ignoresAnEtcdInAnotherNamespace() throws IOException {
    String other = "b".repeat(64);
    link("etcd-0_milvus_etcd-" + other);
    throttled("cri-containerd-" + other, 10);
    throttling.read(0);
    throttled("cri-containerd-" + other, 20);

    assertThat(throttling.read(SECOND)).isEmpty();
  }
}
