package io.etcdprobe.lab.bench.fidelity;

import static io.etcdprobe.lab.bench.fidelity.Cell.Disturbance.IDLE;
import static io.etcdprobe.lab.bench.fidelity.Cell.Disturbance.NEIGHBOUR;
import static io.etcdprobe.lab.bench.fidelity.Cell.Disturbance.THROTTLED;
import static io.etcdprobe.lab.bench.fidelity.Cell.Place.BTRFS;
import static io.etcdprobe.lab.bench.fidelity.Cell.Place.EXT4;
import static io.etcdprobe.lab.bench.fidelity.Cell.Place.OWN;
import static io.etcdprobe.lab.bench.fidelity.Cell.Place.XFS;

import io.etcdprobe.lab.cluster.LoopDisk.FileSystem;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * One setup of the benchmark, called a cell. It combines one put load with one kind of disk.
 *
 * @param rate puts per second
 * @param bytes the size of a value in bytes
 * @param place the kind of file system
 * @param disturbance the competing writes or I/O limit on the disk
 * @param next whether the member runs the newer etcd version
 */
record Cell(int rate, int bytes, Place place, Disturbance disturbance, boolean next) {

  /** The file system on which the benchmark runs. */
  enum Place {
    /** Uses the file system that holds the benchmark directory. No loop device is created. */
    OWN(null),
    EXT4(FileSystem.EXT4),
    XFS(FileSystem.XFS),
    BTRFS(FileSystem.BTRFS);

    private final @Nullable FileSystem fileSystem;

    Place(@Nullable FileSystem fileSystem) {
      this.fileSystem = fileSystem;
    }

    /** Returns the file system of the loop device, or null if no loop device is used. */
    @Nullable FileSystem fileSystem() {
      return fileSystem;
    }
  }

  /** The interference on the disk during the measurement. */
  enum Disturbance {
    IDLE,
    /** The block layer limits the disk to a few hundred writes per second. */
    THROTTLED,
    /** Another process makes random writes to the same file system. */
    NEIGHBOUR
  }

  /**
   * All setups of the benchmark. Each rate, size, file system and kind of disk interference appears
   * several times. No setup throttles btrfs, because btrfs writes from its own threads.
   */
  static final List<Cell> ALL =
      List.of(
          new Cell(20, 256, OWN, IDLE, false),
          new Cell(20, 2048, EXT4, THROTTLED, true),
          new Cell(20, 8192, XFS, NEIGHBOUR, false),
          new Cell(20, 256, BTRFS, IDLE, true),
          new Cell(20, 2048, OWN, NEIGHBOUR, true),
          new Cell(150, 256, EXT4, IDLE, false),
          new Cell(150, 2048, OWN, IDLE, true),
          new Cell(150, 8192, XFS, THROTTLED, false),
          new Cell(150, 2048, BTRFS, NEIGHBOUR, false),
          new Cell(150, 256, OWN, NEIGHBOUR, true),
          new Cell(150, 8192, EXT4, THROTTLED, true),
          new Cell(500, 256, XFS, THROTTLED, false),
          new Cell(500, 2048, EXT4, NEIGHBOUR, true),
          new Cell(500, 8192, OWN, IDLE, false),
          new Cell(500, 256, BTRFS, IDLE, true),
          new Cell(500, 2048, XFS, IDLE, false),
          new Cell(2000, 256, OWN, IDLE, true),
          new Cell(2000, 2048, EXT4, IDLE, false),
          new Cell(2000, 256, XFS, NEIGHBOUR, true),
          new Cell(2000, 2048, BTRFS, IDLE, false));

  /** Returns the name of the cell for the command line, the results file and the tables. */
  String name() {
    return (rate + "/s-" + bytes + "B-" + place + "-" + disturbance + (next ? "-next" : ""))
        .toLowerCase(Locale.ROOT);
  }
}
