package io.etcdprobe.lab.fault;

import io.etcdprobe.lab.cluster.ClientLoad;
import io.etcdprobe.lab.cluster.Cluster;
import io.etcdprobe.lab.cluster.Group;
import io.etcdprobe.lab.cluster.Link;
import io.etcdprobe.lab.cluster.Member;
import io.etcdprobe.lab.cluster.Shell;
import io.etcdprobe.lab.process.Cleanup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** Injects faults into the members of a lab cluster. */
public final class Injector {

  private static final long STALL_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(30);
  private static final int REFILL_IOPS = 300;
  private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(2);

  private final Cluster cluster;
  private final Group helpers;
  private final Path directory;
  private final Path next;

  /**
   * Creates an injector for the cluster.
   *
   * @param helpers the cgroups in which helper processes run. These cgroups have no resource
   *     limits.
   * @param next the etcd binary to use when a member is upgraded
   */
  public Injector(Cluster cluster, Group helpers, Path directory, Path next) {
    this.cluster = cluster;
    this.helpers = helpers;
    this.directory = directory;
    this.next = next;
  }

  /** A handle to an active fault. */
  public interface ActiveFault {
    /** Removes the fault. */
    void lift() throws IOException, InterruptedException;
  }

  /**
   * Starts a fault on a member. If the fault ends by itself, this method returns after it has
   * ended.
   */
  public ActiveFault begin(Fault fault, Member member) throws IOException, InterruptedException {
    return switch (fault) {
      case Fault.DiskIops slow -> diskIops(member, slow.iops());
      case Fault.DiskRate slow -> diskRate(member, (long) slow.mib() << 20);
      case Fault.DiskHang hang -> diskRate(member, 1);
      case Fault.SyncDelay delay -> syncDelay(member, delay.millis(), 1, delay.walOnly());
      case Fault.SyncSpikes spikes -> syncDelay(member, spikes.millis(), spikes.every(), true);
      case Fault.GrowFile grow -> growFile(member, grow.kib());
      case Fault.FillInodes fill -> fillInodes(member, fill.leave());
      case Fault.MemoryLimit limit -> memoryLimit(member, limit.mib());
      case Fault.SyncStall stall -> syncStall(member, stall.millis());
      case Fault.Freeze freeze -> {
        Shell.run("fsfreeze", "--freeze", member.disk().mount().toString());
        yield () -> Shell.run("fsfreeze", "--unfreeze", member.disk().mount().toString());
      }
      case Fault.FillDisk fill -> fillDisk(member, fill.leaveKib());
      case Fault.DiskNeighbour neighbour -> neighbour(member, neighbour.iops());
      case Fault.Pause pause -> {
        member.signal("STOP");
        yield () -> member.signal("CONT");
      }
      case Fault.Kill kill -> {
        member.kill();
        yield () -> cluster.restart(member);
      }
      case Fault.Stop stop -> {
        member.stop();
        yield () -> cluster.restart(member);
      }
      case Fault.Restart restart -> {
        member.stop();
        cluster.restart(member);
        yield () -> {};
      }
      case Fault.Replace replace -> {
        cluster.replace(member);
        yield () -> {};
      }
      case Fault.CpuQuota quota -> cpuQuota(member, quota);
      case Fault.LinkDelay delay ->
          link(
              member,
              new Link(
                  TimeUnit.MILLISECONDS.toNanos(delay.millis()),
                  TimeUnit.MILLISECONDS.toNanos(delay.jitterMillis()),
                  0,
                  false));
      case Fault.LinkLoss loss -> link(member, new Link(0, 0, loss.percent() / 100, false));
      case Fault.LinkFull full -> cluster.router().fill(member, full.megabits())::close;
      case Fault.LinkDown _ -> {
        cluster.router().carrier(member, false);
        yield () -> cluster.router().carrier(member, true);
      }
      case Fault.Partition partition -> link(member, new Link(0, 0, 0, true));
      case Fault.Defragment defragment -> {
        cluster.defragment(member);
        yield () -> {};
      }
      case Fault.SaveSnapshot snapshot -> {
        saveSnapshot(member);
        yield () -> {};
      }
      case Fault.Compact compact -> {
        cluster.compact(member);
        yield () -> {};
      }
      case Fault.MoveLeader move -> {
        cluster.moveLeader(member);
        yield () -> {};
      }
      case Fault.Backup backup -> {
        cluster.backUp(member);
        yield () -> {};
      }
      case Fault.Restore restore -> {
        cluster.restore();
        yield () -> {};
      }
      case Fault.Upgrade upgrade -> {
        cluster.upgrade(member, next);
        yield () -> {};
      }
      case Fault.AddLearner added -> cluster.addLearner(member)::leave;
      case Fault.Promote promote -> {
        cluster.promote(member);
        yield () -> {};
      }
      case Fault.AddMember added -> cluster.addUnstartedMember(member)::leave;
      case Fault.Puts puts ->
          load(ClientLoad.puts(cluster.gateway(), cluster.gateways(), puts.rate(), puts.bytes()));
      case Fault.Reads reads ->
          load(ClientLoad.reads(cluster.gateway(), cluster.gateways(), reads.rate()));
    };
  }

  private static ActiveFault load(ClientLoad load) {
    return load::close;
  }

  private ActiveFault link(Member member, Link link) throws IOException {
    cluster.setLinks(member, link);
    return () -> cluster.setLinks(member, Link.CLEAN);
  }

  private static ActiveFault diskIops(Member member, int iops) throws IOException {
    member.group().limitWrites(member.disk().device(), iops);
    return () -> member.group().limitWrites(member.disk().device(), 0);
  }

  private static ActiveFault diskRate(Member member, long bytesPerSecond) throws IOException {
    member.group().limitBytes(member.disk().device(), bytesPerSecond);
    return () -> member.group().limitBytes(member.disk().device(), 0);
  }

  /**
   * Saves a snapshot to the member's disk. etcdctl runs in the member's cgroup, so both processes
   * share the disk limits.
   */
  private void saveSnapshot(Member member) throws IOException, InterruptedException {
    Path file = member.disk().mount().resolve("snapshot");
    Process etcdctl =
        helper(member.group(), cluster.snapshotCommand(member, file).toArray(String[]::new));
    try {
      if (etcdctl.waitFor() != 0) {
        throw new IOException("etcdctl could not save a snapshot of " + member.name());
      }
    } finally {
      Cleanup.terminate(etcdctl);
      Files.deleteIfExists(file);
      Files.deleteIfExists(file.resolveSibling("snapshot.part"));
    }
  }

  private ActiveFault syncDelay(Member member, int millis, int every, boolean walOnly)
      throws IOException {
    Strace strace =
        new Strace(member.pid(), millis, every, walOnly ? member.wal() : null, helpers, directory);
    try {
      strace.awaitAttached();
    } catch (IOException failed) {
      strace.close();
      throw failed;
    }
    return strace::close;
  }

  /**
   * Delays one fdatasync of the WAL with strace. Because strace delays every call, this method
   * detaches it after the first delay. Detaching takes a moment, so a second call may be delayed
   * briefly.
   */
  private ActiveFault syncStall(Member member, int millis) throws IOException {
    try (Strace strace = new Strace(member.pid(), millis, 1, member.wal(), helpers, directory)) {
      long deadline = System.nanoTime() + STALL_TIMEOUT_NANOS;
      Optional<Strace.Delayed> stalled = strace.first();
      while (stalled.isEmpty()) {
        if (deadline - System.nanoTime() < 0) {
          throw new IOException(member.name() + " synced nothing");
        }
        LockSupport.parkNanos(POLL_NANOS);
        stalled = strace.first();
      }
      long over = stalled.get().epochNanos() + TimeUnit.MILLISECONDS.toNanos(millis);
      parkNanos(over - TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis()));
    }
    return () -> {};
  }

  private static void parkNanos(long nanos) {
    long deadline = System.nanoTime() + nanos;
    for (long left = nanos; left > 0; left = deadline - System.nanoTime()) {
      LockSupport.parkNanos(left);
    }
  }

  private ActiveFault fillDisk(Member member, int leaveKib) throws IOException {
    member.disk().fill(leaveKib);
    return () -> {
      member.disk().unfill();
      if (member.pid() < 0) {
        cluster.restart(member);
      }
    };
  }

  private ActiveFault growFile(Member member, int kib) throws IOException {
    Path file = member.disk().mount().resolve("growing");
    Process fio =
        fio(helpers, file, "--rw=write", "--size=1g", "--fallocate=none", "--rate=" + kib + "k");
    return () -> {
      Cleanup.terminate(fio);
      Files.deleteIfExists(file);
    };
  }

  private static ActiveFault fillInodes(Member member, int leave) throws IOException {
    Path files = Files.createDirectory(member.disk().mount().resolve("empty-files"));
    long count = Long.parseLong(Shell.run("stat", "-f", "-c", "%d", files.toString())) - leave;
    for (long i = 0; i < count; i++) {
      Files.createFile(files.resolve(Long.toString(i)));
    }
    return () -> Shell.run("rm", "-r", files.toString());
  }

  private ActiveFault memoryLimit(Member member, int mib) throws IOException {
    Path file = member.disk().mount().resolve("large");
    member.group().limitMemory((long) mib << 20);
    // Limit the read rate. The disk is stored in RAM, so without a limit, evicted pages would
    // return to the page cache instantly.
    member.group().limitReads(member.disk().device(), REFILL_IOPS);
    Process fio =
        fio(
            member.group(),
            file,
            "--rw=randread",
            "--norandommap",
            "--invalidate=0",
            "--bs=64k",
            "--size=" + mib + "m",
            "--time_based",
            "--runtime=3600");
    return () -> {
      member.group().limitMemory(-1);
      member.group().limitReads(member.disk().device(), 0);
      Cleanup.terminate(fio);
      Files.deleteIfExists(file);
    };
  }

  private Process fio(Group group, Path file, String... options) throws IOException {
    List<String> command =
        new ArrayList<>(List.of("fio", "--thread", "--name=fault", "--filename=" + file));
    command.addAll(List.of(options));
    return helper(group, command.toArray(String[]::new));
  }

  /**
   * Starts a process that competes for the member's disk. It runs in the member's cgroup, so both
   * processes share the IOPS limit.
   */
  private ActiveFault neighbour(Member member, int iops) throws IOException {
    member.group().limitWrites(member.disk().device(), iops);
    Path file = member.disk().mount().resolve("neighbour");
    Process fio =
        fio(
            member.group(),
            file,
            "--rw=randwrite",
            "--size=32m",
            "--fdatasync=8",
            "--time_based",
            "--runtime=3600");
    return () -> {
      member.group().limitWrites(member.disk().device(), 0);
      Cleanup.terminate(fio);
      Files.deleteIfExists(file);
    };
  }

  private ActiveFault cpuQuota(Member member, Fault.CpuQuota quota) throws IOException {
    List<Process> rivals = new ArrayList<>();
    for (int i = 0; i < quota.rivals(); i++) {
      rivals.add(helper(member.group(), "sh", "-c", "while :; do :; done"));
    }
    member.group().limitCpu(quota.percent());
    return () -> {
      member.group().freeCpu();
      rivals.forEach(Cleanup::terminate);
    };
  }

  private Process helper(Group group, String... command) throws IOException {
    return group.start(
        List.of(command),
        new ProcessBuilder()
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.DISCARD));
  }
}
