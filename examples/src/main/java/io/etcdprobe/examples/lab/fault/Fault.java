package io.etcdprobe.examples.lab.fault;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;

/**
 * The faults that can hit a member, with their parameters; {@code fault} in a scenario's timeline.
 */
@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "fault")
@JsonSubTypes({
  @JsonSubTypes.Type(value = Fault.DiskIops.class, name = "disk-iops"),
  @JsonSubTypes.Type(value = Fault.DiskRate.class, name = "disk-rate"),
  @JsonSubTypes.Type(value = Fault.DiskHang.class, name = "disk-hang"),
  @JsonSubTypes.Type(value = Fault.SyncDelay.class, name = "sync-delay"),
  @JsonSubTypes.Type(value = Fault.SyncStall.class, name = "sync-stall"),
  @JsonSubTypes.Type(value = Fault.SyncSpikes.class, name = "sync-spikes"),
  @JsonSubTypes.Type(value = Fault.GrowFile.class, name = "grow-file"),
  @JsonSubTypes.Type(value = Fault.FillInodes.class, name = "fill-inodes"),
  @JsonSubTypes.Type(value = Fault.MemoryLimit.class, name = "memory-limit"),
  @JsonSubTypes.Type(value = Fault.Freeze.class, name = "freeze"),
  @JsonSubTypes.Type(value = Fault.FillDisk.class, name = "fill-disk"),
  @JsonSubTypes.Type(value = Fault.DiskNeighbour.class, name = "disk-neighbour"),
  @JsonSubTypes.Type(value = Fault.Pause.class, name = "pause"),
  @JsonSubTypes.Type(value = Fault.Kill.class, name = "kill"),
  @JsonSubTypes.Type(value = Fault.Restart.class, name = "restart"),
  @JsonSubTypes.Type(value = Fault.Replace.class, name = "replace"),
  @JsonSubTypes.Type(value = Fault.CpuQuota.class, name = "cpu-quota"),
  @JsonSubTypes.Type(value = Fault.LinkDelay.class, name = "link-delay"),
  @JsonSubTypes.Type(value = Fault.LinkLoss.class, name = "link-loss"),
  @JsonSubTypes.Type(value = Fault.Partition.class, name = "partition"),
  @JsonSubTypes.Type(value = Fault.Defragment.class, name = "defragment"),
  @JsonSubTypes.Type(value = Fault.SaveSnapshot.class, name = "save-snapshot"),
  @JsonSubTypes.Type(value = Fault.Compact.class, name = "compact"),
  @JsonSubTypes.Type(value = Fault.MoveLeader.class, name = "move-leader"),
  @JsonSubTypes.Type(value = Fault.Backup.class, name = "backup"),
  @JsonSubTypes.Type(value = Fault.Restore.class, name = "restore"),
  @JsonSubTypes.Type(value = Fault.Upgrade.class, name = "upgrade"),
  @JsonSubTypes.Type(value = Fault.AddLearner.class, name = "add-learner"),
  @JsonSubTypes.Type(value = Fault.Promote.class, name = "promote"),
  @JsonSubTypes.Type(value = Fault.AddMember.class, name = "add-member"),
  @JsonSubTypes.Type(value = Fault.Puts.class, name = "puts"),
  @JsonSubTypes.Type(value = Fault.Reads.class, name = "reads"),
})
public sealed interface Fault {

  /** Whether the fault ends by itself. A timeline then gives it no {@code until}. */
  default boolean instant() {
    return false;
  }

  /** The member's disk takes at most this many writes per second. */
  record DiskIops(int iops) implements Fault {}

  /** The member's disk takes at most this many MiB per second. */
  record DiskRate(int mib) implements Fault {}

  /** The block layer holds back all of the member's writes, so its next fdatasync hangs. */
  record DiskHang() implements Fault {}

  /**
   * Each fdatasync takes longer.
   *
   * @param walOnly whether only fdatasyncs of the WAL do, and not those of the database
   */
  record SyncDelay(int millis, boolean walOnly) implements Fault {}

  /** One fdatasync of the WAL takes longer: the next one after the fault's time. */
  record SyncStall(int millis) implements Fault {
    @Override
    public boolean instant() {
      return true;
    }
  }

  /** One in {@code every} fdatasyncs of the WAL takes {@code millis} longer. */
  record SyncSpikes(int millis, int every) implements Fault {}

  /** Another program's file on the member's disk grows by this many KiB per second. */
  record GrowFile(int kib) implements Fault {}

  /** Empty files use all inodes of the member's file system except this many. */
  record FillInodes(int leave) implements Fault {}

  /**
   * The member shares this many MiB of memory with a program that keeps reading a file as large.
   */
  record MemoryLimit(int mib) implements Fault {}

  /** Another program's file fills the disk, except for this many KiB. */
  record FillDisk(int leaveKib) implements Fault {}

  /** Another program writes and syncs on the same file system, on a disk of this many IOPS. */
  record DiskNeighbour(int iops) implements Fault {}

  /** The process is stopped (SIGSTOP) and continued. */
  record Pause() implements Fault {}

  /** The member's file system is frozen, so every write to it hangs, also those of a sidecar. */
  record Freeze() implements Fault {}

  /** The process is killed (SIGKILL), and started again at the fault's end if it has one. */
  record Kill() implements Fault {}

  /** The process is ended (SIGTERM) and started again at once. */
  record Restart() implements Fault {
    @Override
    public boolean instant() {
      return true;
    }
  }

  /** The member is removed from the cluster, loses its data, and is added as a new one. */
  record Replace() implements Fault {
    @Override
    public boolean instant() {
      return true;
    }
  }

  /**
   * The member gets at most a part of one processor.
   *
   * @param percent of one processor, in periods of 100 ms
   * @param rivals busy processes that share it
   */
  record CpuQuota(int percent, int rivals) implements Fault {}

  /**
   * Data on the member's links to its peers arrives later, in each direction.
   *
   * @param jitterMillis random addition, at most
   */
  record LinkDelay(int millis, int jitterMillis) implements Fault {}

  /**
   * Data on the member's links is lost and sent again, as in TCP: a part of the chunks waits for
   * 200 ms, the same part of these twice as long in addition, and so on.
   */
  record LinkLoss(double percent) implements Fault {}

  /** Nothing gets through the member's links; clients still reach it. */
  record Partition() implements Fault {}

  /** The member's database is defragmented. */
  record Defragment() implements Fault {
    @Override
    public boolean instant() {
      return true;
    }
  }

  /** A snapshot of the member's database is saved onto the member's own disk, and removed again. */
  record SaveSnapshot() implements Fault {
    @Override
    public boolean instant() {
      return true;
    }
  }

  /** The leadership is transferred to the member. */
  record MoveLeader() implements Fault {
    @Override
    public boolean instant() {
      return true;
    }
  }

  /** A snapshot of the member is saved for {@link Restore}. This harms nothing. */
  record Backup() implements Fault {
    @Override
    public boolean instant() {
      return true;
    }
  }

  /** All members are killed and restored from the last {@link Backup}, without a revision bump. */
  record Restore() implements Fault {
    @Override
    public boolean instant() {
      return true;
    }
  }

  /** All revisions but the last are compacted. */
  record Compact() implements Fault {
    @Override
    public boolean instant() {
      return true;
    }
  }

  /** The process is ended (SIGTERM) and started again with the next build on the same data. */
  record Upgrade() implements Fault {
    @Override
    public boolean instant() {
      return true;
    }
  }

  /** A fourth member, m4, is added as a learner and started. At the end it is removed again. */
  record AddLearner() implements Fault {}

  /** The learner is made a voter. */
  record Promote() implements Fault {
    @Override
    public boolean instant() {
      return true;
    }
  }

  /** A member is added but never started. At the end it is removed again. */
  record AddMember() implements Fault {}

  /** More puts, in addition to those of the load. */
  record Puts(int rate, int bytes) implements Fault {}

  /** Ranges over all the load's keys. */
  record Reads(int rate) implements Fault {}
}
