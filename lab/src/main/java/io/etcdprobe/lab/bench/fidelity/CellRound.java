package io.etcdprobe.lab.bench.fidelity;

import io.etcdprobe.lab.bench.fidelity.FidelityRound.Load;
import io.etcdprobe.lab.bench.fidelity.FidelityRound.Pair;
import io.etcdprobe.lab.bench.fidelity.FidelityRound.Side;
import io.etcdprobe.lab.bench.parts.TraceFs;
import io.etcdprobe.lab.cluster.Group;
import io.etcdprobe.lab.cluster.LoopDisk;
import io.etcdprobe.lab.cluster.Scratch;
import io.etcdprobe.lab.process.Cleanup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.Map;

/** Runs one round of one benchmark setup ({@link Cell}) on a new file system. */
final class CellRound {

  private static final int DISK_MIB = 1200;

  /**
   * The write limit of a throttled disk. {@link Cell} uses four put rates. The limit is high enough
   * for the two lower rates, but is a bottleneck for the two higher rates.
   */
  private static final int WRITES_PER_SECOND = 300;

  private static final int NEIGHBOR_WRITES_PER_SECOND = 100;

  private final Path directory;
  private final TraceFs trace;
  private final TraceFs probeTrace;
  private final String etcd;

  /**
   * Prepares a benchmark round.
   *
   * @param directory the directory for the backing files of the loop devices. A setup ({@link
   *     Cell}) without a loop device stores its data directly in this directory.
   * @param trace the kernel trace for etcd
   * @param probeTrace the kernel trace for the disk probe or fio
   * @param etcd the etcd executable
   */
  CellRound(Path directory, TraceFs trace, TraceFs probeTrace, String etcd) {
    this.directory = directory;
    this.trace = trace;
    this.probeTrace = probeTrace;
    this.etcd = etcd;
  }

  /**
   * The result of one round.
   *
   * @param proposalBytes the size of the disk probe's simulated Raft proposals. With this size, the
   *     probe writes as much data as etcd. Later rounds reuse it if their puts have the same value
   *     size.
   * @param seen the kernel's measurements for the disk probe and for fio
   */
  record Result(int proposalBytes, Map<Side, Pair> seen) {}

  /**
   * Runs one round.
   *
   * @param proposalBytes the size of the disk probe's simulated Raft proposals. It comes from an
   *     earlier round whose puts had the same value size. If it is 0, this round finds the size.
   */
  Result run(Cell cell, int seconds, int proposalBytes) throws Exception {
    try (Cleanup cleanup = new Cleanup("bench")) {
      Scratch scratch = cleanup.own(new Scratch(directory));
      Group group = cleanup.own(new Group(scratch.name(), "sides"));
      Path place = scratch.directory();
      LoopDisk disk = null;
      if (cell.place().fileSystem() != null) {
        disk =
            cleanup.own(
                new LoopDisk(scratch.directory(), "disk", cell.place().fileSystem(), DISK_MIB));
        place = disk.mount();
      }
      if (cell.disturbance() == Cell.Disturbance.THROTTLED && disk != null) {
        group.limitWrites(disk.device(), WRITES_PER_SECOND);
      }
      if (cell.disturbance() == Cell.Disturbance.NEIGHBOUR) {
        neighbour(cleanup, scratch, Files.createDirectory(place.resolve("neighbour")));
      }
      Path work = Files.createDirectory(place.resolve("sides"));
      Load load = new Load(cell.rate(), cell.bytes(), seconds, 2);
      FidelityRound round =
          new FidelityRound(
              cleanup,
              trace,
              work,
              load,
              new FidelityRound.Surroundings() {
                @Override
                public void admit(long pid) throws IOException {
                  group.admit(pid);
                }

                @Override
                public String etcd() {
                  return etcd;
                }
              });
      if (proposalBytes == 0) {
        round.calibrate();
      } else {
        round.calibrated(proposalBytes);
      }
      Map<Side, Pair> seen = new EnumMap<>(Side.class);
      for (Side side : Cells.COMPARED) {
        seen.put(side, round.besideEtcd(side, probeTrace));
      }
      cleanup.own(() -> Cleanup.removeTree(work));
      return new Result(round.calibration().proposalBytes(), seen);
    }
  }

  private static void neighbour(Cleanup cleanup, Scratch scratch, Path place) throws IOException {
    Process fio =
        new ProcessBuilder(
                "fio",
                "--name=neighbour",
                "--directory=" + place,
                "--rw=randwrite",
                "--bs=16k",
                "--size=64m",
                "--ioengine=psync",
                "--fdatasync=4",
                "--rate_iops=" + NEIGHBOR_WRITES_PER_SECOND,
                "--time_based",
                "--runtime=3600")
            .directory(scratch.directory().toFile())
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
            .start();
    cleanup.own(() -> {
      Cleanup.terminate(fio);
      Cleanup.removeTree(place);
    });
  }
}
