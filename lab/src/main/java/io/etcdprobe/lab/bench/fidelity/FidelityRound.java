package io.etcdprobe.lab.bench.fidelity;

import io.etcdprobe.core.common.latency.LatencyRecorder;
import io.etcdprobe.core.common.latency.Phase;
import io.etcdprobe.core.disk.WritePattern;
import io.etcdprobe.lab.bench.fidelity.DescriptorWatch.Role;
import io.etcdprobe.lab.bench.parts.FioRecipe;
import io.etcdprobe.lab.bench.parts.LowPriority;
import io.etcdprobe.lab.bench.parts.ProbeJob;
import io.etcdprobe.lab.bench.parts.ProbeProcess;
import io.etcdprobe.lab.bench.parts.ProbeResult;
import io.etcdprobe.lab.bench.parts.PutLoad;
import io.etcdprobe.lab.bench.parts.TraceFs;
import io.etcdprobe.lab.process.Cleanup;
import io.etcdprobe.testing.EtcdBuild;
import io.etcdprobe.testing.EtcdMember;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.HdrHistogram.Histogram;

/**
 * Runs etcd, the disk probe and fio once each, and measures their writes with a kernel trace. Each
 * run starts with an empty directory and leaves it empty.
 */
final class FidelityRound {

  /** One of the programs whose writes are compared. */
  enum Side {
    ETCD("etcd"),
    PROBE("probe"),
    FIO("fio");

    private final String label;

    Side(String label) {
      this.label = label;
    }

    String label() {
      return label;
    }
  }

  /**
   * The kernel's measurements for one program.
   *
   * @param wal the write and fdatasync calls on the WAL files. For fio, these are the calls on its
   *     only file.
   * @param database the write and fdatasync calls on the bbolt database file
   * @param proposals the number of puts that etcd completed, or the number of proposals that the
   *     disk probe synced to disk
   * @param reported the WAL fdatasync latencies that the program itself reported. It is empty for
   *     etcd and fio.
   * @param complete false if the kernel dropped trace events
   */
  record Measurement(
      SyncStatistics.Files wal,
      SyncStatistics.Files database,
      long proposals,
      Histogram reported,
      boolean complete) {

    double walBytesPerProposal() {
      return proposals == 0 ? 0 : (double) wal.writtenBytes / proposals;
    }
  }

  /** The measurements of the disk probe or fio, and those of etcd during the same seconds. */
  record Pair(Measurement own, Measurement etcd) {}

  /** A measurement with its start and end on the monotonic clock. */
  private record Window(Measurement seen, long fromNanos, long toNanos) {}

  /** The put load and the duration of one run. */
  record Load(int rate, int valueBytes, int seconds, int warmupSeconds) {}

  /** The kernel events to trace. */
  static final List<String> EVENTS = TraceFs.calls("fdatasync", "write", "pwrite64");

  /** The scheduler events that show how long a thread waited for a CPU. */
  static final List<String> SCHEDULER = List.of("sched/sched_waking", "sched/sched_switch");

  private static final int CALIBRATION_SECONDS = 3;

  private static final long SETTLE_MILLIS = 2_000;

  private final Cleanup cleanup;
  private final TraceFs trace;
  private final Path directory;
  private final Load load;
  private final Surroundings surroundings;
  private Calibration calibration;

  /**
   * The settings for the disk probe and fio runs, derived from the etcd run.
   *
   * @param proposalBytes the size of the probe's simulated Raft proposals. With this size, one
   *     proposal adds as many bytes to the WAL as one put does in etcd. It differs from the put's
   *     value size, because a put request contains more than the value.
   * @param busy the CPU utilization during the etcd run, from 0 to 1, as measured by {@link
   *     CpuTime}
   */
  record Calibration(int proposalBytes, double busy) {}

  /** The environment in which the compared programs run. */
  interface Surroundings {

    /** Uses the etcd on the PATH and does not move processes to a cgroup. */
    Surroundings PLAIN = pid -> {};

    /** Prepares a process before it starts its work, for example by moving it to a cgroup. */
    void admit(long pid) throws IOException;

    /** Returns the etcd executable to run. */
    default String etcd() {
      return "etcd";
    }
  }

  FidelityRound(
      Cleanup cleanup, TraceFs trace, Path directory, Load load, Surroundings surroundings) {
    this.cleanup = cleanup;
    this.trace = trace;
    this.directory = directory;
    this.load = load;
    this.surroundings = surroundings;
    this.calibration = new Calibration(load.valueBytes, 0);
  }

  /** Reuses a proposal size that {@link #calibrate} found earlier. */
  void calibrated(int proposalBytes) {
    calibration = new Calibration(proposalBytes, calibration.busy);
  }

  Calibration calibration() {
    return calibration;
  }

  /**
   * Runs etcd and the disk probe briefly to find two settings. The first is the proposal size at
   * which the probe writes as many WAL bytes as etcd. The second is the CPU utilization during the
   * etcd run.
   */
  void calibrate() throws Exception {
    Load shortly = new Load(load.rate, load.valueBytes, CALIBRATION_SECONDS, 2);
    double wanted = etcd(shortly).walBytesPerProposal();
    double had = probe(shortly, trace).seen.walBytesPerProposal();
    calibration =
        new Calibration(
            Math.max(1, (int) Math.round(load.valueBytes + wanted - had)), calibration.busy);
  }

  Measurement measure(Side side) throws Exception {
    settle();
    if (side == Side.ETCD) {
      return etcd(load);
    }
    try (BackgroundMember _ =
        cleanup.own(new BackgroundMember(surroundings.etcd(), load, calibration.busy))) {
      return side == Side.PROBE ? probe(load, trace).seen : fio();
    }
  }

  /**
   * Runs the disk probe or fio at the same time as etcd, and measures each of them separately. Both
   * programs get the same rate, write size, warm-up and duration.
   *
   * @param sideTrace the kernel trace that records that program. A separate kernel trace records
   *     etcd.
   */
  Pair besideEtcd(Side side, TraceFs sideTrace) throws Exception {
    settle();
    try (EtcdMember member = prepareMember()) {
      surroundings.admit(member.pid());
      trace.follow(Set.of(member.pid()));
      member.start();
      try (DescriptorWatch etcds = new DescriptorWatch(member.pid());
          LowPriority lowPriority = new LowPriority();
          Clients clients = cleanup.own(new Clients(member.url(), load))) {
        lowPriority.renew();
        Window own = side == Side.PROBE ? probe(load, sideTrace) : pacedFio(sideTrace);
        SyncStatistics theirs = account(trace, own.fromNanos, own.toNanos, etcds);
        clients.check();
        return new Pair(
            own.seen,
            seen(theirs, (long) load.rate * load.seconds, LatencyRecorder.emptyHistogram()));
      }
    }
  }

  /**
   * Waits until the disk has finished deleting the files of the previous run. The directory is
   * synced first, because a file system with the discard mount option discards freed blocks only
   * after it has committed the deletion.
   */
  private void settle() throws IOException, InterruptedException {
    try (FileChannel channel = FileChannel.open(directory)) {
      channel.force(true);
    }
    Thread.sleep(SETTLE_MILLIS);
  }

  private Measurement etcd(Load load) throws Exception {
    try (EtcdMember member = prepareMember()) {
      surroundings.admit(member.pid());
      trace.follow(Set.of(member.pid()));
      member.start();
      try (DescriptorWatch descriptors = new DescriptorWatch(member.pid());
          LowPriority lowPriority = new LowPriority();
          PutLoad puts = new PutLoad(member.url(), load.valueBytes)) {
        puts.run(load.rate, Math.max(1, load.warmupSeconds));
        lowPriority.renew();
        CpuTime since = CpuTime.now();
        long from = System.nanoTime();
        long answered = puts.run(load.rate, load.seconds);
        calibration = new Calibration(calibration.proposalBytes, since.untilNow());
        SyncStatistics account = account(trace, from, System.nanoTime(), descriptors);
        if (puts.failed() > 0) {
          throw new IOException("etcd failed " + puts.failed() + " puts");
        }
        return seen(account, answered, LatencyRecorder.emptyHistogram());
      }
    }
  }

  private EtcdMember prepareMember() throws IOException {
    EtcdMember member = EtcdMember.prepare(EtcdBuild.of(surroundings.etcd()), directory);
    cleanup.own(() -> Files.deleteIfExists(member.log()));
    return cleanup.own(member);
  }

  private ProbeJob job(Load load) {
    return new ProbeJob(
        directory,
        WritePattern.ETCD,
        load.rate,
        calibration.proposalBytes,
        load.seconds * 1_000_000_000L,
        load.warmupSeconds * 1_000_000_000L);
  }

  private Window probe(Load load, TraceFs trace) throws Exception {
    try (ProbeProcess probe = cleanup.own(new ProbeProcess(job(load)));
        DescriptorWatch descriptors = new DescriptorWatch(probe.pid())) {
      admit(probe.pid());
      trace.follow(Set.of(probe.pid()));
      ProbeResult result = probe.run(load.warmupSeconds + load.seconds + 60L);
      SyncStatistics account = account(trace, result.fromNanos(), result.toNanos(), descriptors);
      return new Window(
          seen(account, result.proposals(), result.of(Phase.WAL_FSYNC)),
          result.fromNanos(),
          result.toNanos());
    }
  }

  private Window pacedFio(TraceFs trace) throws Exception {
    int seconds = load.warmupSeconds + load.seconds;
    try (FioRecipe fio =
        cleanup.own(new FioRecipe(directory, load.rate, calibration.proposalBytes, seconds))) {
      admit(fio.pid());
      trace.follow(Set.of(fio.pid()));
      long from = System.nanoTime() + load.warmupSeconds * 1_000_000_000L;
      long to = from + load.seconds * 1_000_000_000L;
      FioRecipe.Syncs reported = fio.run(seconds + 60L);
      SyncStatistics account = new SyncStatistics(from, to, (fd, at) -> Role.WAL);
      trace.stop(account::accept);
      return new Window(
          seen(account, reported.count(), LatencyRecorder.emptyHistogram()), from, to);
    }
  }

  private Measurement fio() throws Exception {
    try (FioRecipe fio = cleanup.own(new FioRecipe(directory))) {
      admit(fio.pid());
      trace.follow(Set.of(fio.pid()));
      long from = System.nanoTime();
      FioRecipe.Syncs reported = fio.run(600);
      // Count fio's single file as the WAL, because fio writes and syncs nothing else on the disk.
      SyncStatistics account = new SyncStatistics(from, System.nanoTime(), (fd, at) -> Role.WAL);
      trace.stop(account::accept);
      return seen(account, reported.count(), LatencyRecorder.emptyHistogram());
    }
  }

  /** Gives the disk probe or fio the same CPU priority and cgroups as etcd. */
  private void admit(long pid) throws IOException {
    LowPriority.exempt(pid);
    surroundings.admit(pid);
  }

  private static SyncStatistics account(
      TraceFs trace, long from, long to, DescriptorWatch descriptors) throws IOException {
    SyncStatistics account = new SyncStatistics(from, to, descriptors::role);
    trace.stop(account::accept);
    return account;
  }

  private static Measurement seen(SyncStatistics account, long proposals, Histogram reported) {
    return new Measurement(
        account.of(Role.WAL), account.of(Role.DATABASE), proposals, reported, account.complete());
  }
}
