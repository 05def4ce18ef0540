package io.etcdprobe.lab.fault;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;

/**
 * Defines the faults that can be injected into a member, and their parameters. The {@code fault}
 * field in a scenario's timeline selects the fault type.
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
  @JsonSubTypes.Type(value = Fault.Stop.class, name = "stop"),
  @JsonSubTypes.Type(value = Fault.Restart.class, name = "restart"),
  @JsonSubTypes.Type(value = Fault.Replace.class, name = "replace"),
  @JsonSubTypes.Type(value = Fault.CpuQuota.class, name = "cpu-quota"),
  @JsonSubTypes.Type(value = Fault.LinkDelay.class, name = "link-delay"),
  @JsonSubTypes.Type(value = Fault.LinkLoss.class, name = "link-loss"),
  @JsonSubTypes.Type(value = Fault.LinkFull.class, name = "link-full"),
  @JsonSubTypes.Type(value = Fault.LinkDown.class, name = "link-down"),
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

  /**
   * Returns whether the fault ends by itself. The timeline step of such a fault must not have an
   * {@code until} field.
   */
  default boolean instant() {
    return false;
  }

  /** Limits the member's disk to {@code iops} writes per second. */
  record DiskIops(int iops) implements Fault {}

  /** Limits the member's disk throughput to {@code mib} MiB per second. */
  record DiskRate(int mib) implements Fault {}

  /** Blocks all of the member's writes in the block layer, so its next fdatasync hangs. */
  record DiskHang() implements Fault {}

  /**
   * Delays each fdatasync by {@code millis} milliseconds.
   *
   * @param walOnly whether to delay only the fdatasync calls on the WAL, and not the calls on the
   *     database
   */
  record SyncDelay(int millis, boolean walOnly) implements Fault {}

  /**
   * Delays the next fdatasync of the WAL by {@code millis} milliseconds. Later calls are not
   * delayed.
   */
  record SyncStall(int millis) implements Fault {
    @Override
    public boolean instant() {
      return true;
    }
  }

  /** Delays one out of {@code every} fdatasync calls on the WAL by {@code millis} milliseconds. */
  record SyncSpikes(int millis, int every) implements Fault {}

  /** Runs another process that grows a file on the member's disk by {@code kib} KiB per second. */
  record GrowFile(int kib) implements Fault {}

  /** Creates empty files until only {@code leave} inodes are free on the member's file system. */
  record FillInodes(int leave) implements Fault {}

  /**
   * Limits the member to {@code mib} MiB of memory. A second process shares this limit and
   * continuously reads a file of {@code mib} MiB.
   */
  record MemoryLimit(int mib) implements Fault {}

  /** Fills the member's disk with an unrelated file until only {@code leaveKib} KiB are free. */
  record FillDisk(int leaveKib) implements Fault {}

  /**
   * Runs another process that writes and syncs on the member's file system, and limits the shared
   * disk to {@code iops} IOPS.
   */
  record DiskNeighbour(int iops) implements Fault {}

  /** Pauses the etcd process with SIGSTOP, and resumes it when the fault ends. */
  record Pause() implements Fault {}

  /**
   * Freezes the member's file system, so every write to it hangs, including the writes of a
   * sidecar.
   */
  record Freeze() implements Fault {}

  /**
   * Kills the etcd process with SIGKILL. If the fault has an end time, the process is restarted
   * then.
   */
  record Kill() implements Fault {}

  /** Stops the member gracefully, and starts it again when the fault ends. */
  record Stop() implements Fault {}

  /** Stops the etcd process with SIGTERM and restarts it immediately. */
  record Restart() implements Fault {
    @Override
    public boolean instant() {
      return true;
    }
  }

  /** Removes the member from the cluster, deletes its data, and adds it again as a new member. */
  record Replace() implements Fault {
    @Override
    public boolean instant() {
      return true;
    }
  }

  /**
   * Limits the member to a fraction of one CPU.
   *
   * @param percent the quota as a percentage of one CPU, enforced in periods of 100ms
   * @param rivals the number of busy processes that share the quota with the member
   */
  record CpuQuota(int percent, int rivals) implements Fault {}

  /**
   * Delays the data on the links between the member and its peers, in both directions.
   *
   * @param jitterMillis the maximum additional random delay, in milliseconds
   */
  record LinkDelay(int millis, int jitterMillis) implements Fault {}

  /**
   * Simulates packet loss and TCP retransmission between the member and its peers. A proxy forwards
   * the data in chunks, and delays {@code percent} percent of the chunks by 200ms.
   *
   * <p>A retransmission can be lost too. With the same probability, a delayed chunk therefore waits
   * another 400ms, and so on. A router drops real packets instead, in both directions.
   */
  record LinkLoss(double percent) implements Fault {}

  /** Fills the link to the member's node with other traffic. It needs a router. */
  record LinkFull(int megabits) implements Fault {}

  /** Pulls the cable of the member's node. It needs a router. */
  record LinkDown() implements Fault {}

  /** Blocks all traffic between the member and its peers. Clients can still reach the member. */
  record Partition() implements Fault {}

  /** Defragments the member's database. */
  record Defragment() implements Fault {
    @Override
    public boolean instant() {
      return true;
    }
  }

  /**
   * Saves a snapshot of the member's database to the member's own disk, and then deletes the
   * snapshot.
   */
  record SaveSnapshot() implements Fault {
    @Override
    public boolean instant() {
      return true;
    }
  }

  /** Transfers the leadership to the member. */
  record MoveLeader() implements Fault {
    @Override
    public boolean instant() {
      return true;
    }
  }

  /** Saves a snapshot of the member for a later {@link Restore}. This step is harmless. */
  record Backup() implements Fault {
    @Override
    public boolean instant() {
      return true;
    }
  }

  /**
   * Kills all members and restores them from the last {@link Backup}. The restore does not use
   * {@code --bump-revision}, so the revision is not raised.
   */
  record Restore() implements Fault {
    @Override
    public boolean instant() {
      return true;
    }
  }

  /** Compacts all revisions except the latest. */
  record Compact() implements Fault {
    @Override
    public boolean instant() {
      return true;
    }
  }

  /**
   * Stops the etcd process with SIGTERM and restarts it with the same data but a different etcd
   * build. The option {@code --etcd-next} selects that build.
   */
  record Upgrade() implements Fault {
    @Override
    public boolean instant() {
      return true;
    }
  }

  /**
   * Adds a fourth member, m4, as a learner and starts it. The learner is removed when the fault
   * ends.
   */
  record AddLearner() implements Fault {}

  /** Promotes the learner to a voting member. */
  record Promote() implements Fault {
    @Override
    public boolean instant() {
      return true;
    }
  }

  /** Adds a member but never starts it. The member is removed when the fault ends. */
  record AddMember() implements Fault {}

  /** Sends extra put requests in addition to the scenario's normal load. */
  record Puts(int rate, int bytes) implements Fault {}

  /** Sends range requests. Each request reads all keys that the scenario's clients have written. */
  record Reads(int rate) implements Fault {}
}
