package io.etcdprobe.core.common.storage;

import io.etcdprobe.core.common.text.Argument;
import io.etcdprobe.core.common.text.HostCommand;
import io.etcdprobe.core.common.text.Step;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * Builds the steps that fix a layer, on the machine that has it.
 *
 * @param origin says whether a name may go into a command
 */
public record LayerSteps(Function<String, Argument> origin) {

  /** For the layers that this process has read from the kernel. */
  public static final LayerSteps MEASURED = new LayerSteps(Argument.Trusted::new);

  /** Says how to see the usage of a thin pool. */
  public static final Step SHOW_POOL =
      Step.of(
          "To see its state, run etcd-probe as root with dmsetup installed, or enable"
              + " etcd-probe-dm-status.service. The Helm chart also needs dmStatus=true.");

  /** An I/O error alone does not tell which layer failed. */
  public static final Step FIND_FAILED_DEVICE =
      Step.of("Check the storage under the volume. A full thin pool fails writes too.")
          .then(Step.run("To see which device failed", HostCommand.KERNEL_ERRORS));

  /** The step for storage on the network that is slow or fails requests. */
  public static final Step CHECK_TARGET =
      Step.of(
          "etcd's storage is on the network, so check the storage server's health and load, and"
              + " the network path to it.");

  /** ext4 and XFS stay unusable after a failed write to their journal. */
  public static final Step AFTER_FAILED_WRITES =
      Step.of(
          "If it fails, unmount the file system, run fsck and mount it again. Do not run fsck"
              + " before the first step, because that can lose data.");

  /** md's default for the slowest sync, in KiB/s. */
  private static final long LEAST_SYNC_SPEED = 1000;

  /** Returns the steps for a fault. */
  public List<Step> of(LayerFault fault) {
    String layer = fault.layer();
    return switch (fault.kind()) {
      case SUSPENDED -> List.of(resume(fault));
      case POOL_FULL -> extendPool(layer, fault.amount());
      case METADATA_FULL ->
          Step.concat(
              extendMetadata(layer, fault.amount()),
              List.of(Step.of("If the pool stays read-only, repair it as lvmthin(7) describes.")));
      case POOL_FAILED ->
          List.of(
              Step.of("Repair the pool as lvmthin(7) describes.")
                  .then(Step.run("To see why it failed", HostCommand.KERNEL_ERRORS)));
      case NO_PATH, PATHS_LOST ->
          List.of(
              Step.of(
                  "Restore the connection to the storage: check the cables, the switches and the"
                      + " storage's ports on the lost paths."));
      case DEGRADED ->
          List.of(Step.of("Replace the failed disk, and add the new one with mdadm --add."));
      case DEGRADED_AND_SYNCING -> List.of(Step.of("Remove no disk until that has finished."));
      case REPLICA_LOST ->
          List.of(
              Step.of(
                  "Restore DRBD's other node, its link or the failed disk, and wait until both are"
                      + " in sync."));
      case SYNCING ->
          List.of(
              Step.run(
                      "Limit its speed. If it is a rebuild, the array stays without redundancy for"
                          + " longer",
                      HostCommand.LIMIT_RAID_SYNC)
                  .fill("SPEED", number(Math.max(LEAST_SYNC_SPEED, fault.amount() / 4 / 1024)))
                  .fill("ARRAY", origin.apply(layer)),
              Step.of(
                  "To undo it, write \"system\" to that file. A higher sync_speed_min overrides"
                      + " it."));
      case SLOW_DISK ->
          List.of(
              run(
                      "If it stays slow, and the other disks have no similar IOPS limit, take it"
                          + " out. They are in sync, but the array loses redundancy until you add"
                          + " one",
                      HostCommand.FAIL_RAID_DISK,
                      "/dev/" + fault.part())
                  .fill("ARRAY", origin.apply(layer)));
      case SLOW_NEEDED_DISK ->
          List.of(
              Step.of("Do not take it out, because the array cannot spare a disk now."),
              Step.of("Check it for throttling.")
                  .then(Step.run("To see errors", HostCommand.KERNEL_ERRORS)));
      case HUNG_DISK ->
          List.of(
              Step.of("The array waits until that disk responds or fails.")
                  .then(Step.run("To see its timeouts and resets", HostCommand.KERNEL_ERRORS)));
      case TARGET_LOST ->
          List.of(
              Step.of(
                  "Restore the connection to the storage: check its server, and the network path"
                      + " to it. The kernel reconnects by itself. If it times out first, etcd exits"
                      + " and the file system needs a new mount."));
      case SLOW_TARGET -> List.of(CHECK_TARGET);
      case JOURNAL_ABORTED, SHUT_DOWN -> mountAgain(fault);
      case DEGRADED_VOLUME ->
          List.of(
              Step.of("Add a working disk to the volume group, and use lvconvert --repair.")
                  .then(Step.run("To see which one is missing", HostCommand.VOLUME_HEALTH)));
      case SLOW_CRYPT ->
          List.of(
              Step.of("Encryption needs free CPUs, and a bulk writer on the same device delays it.")
                  .then(Step.run("To see the busiest processes", HostCommand.CPU_USERS)));
      case SLOW_VOLUME ->
          List.of(
              Step.of("Remove its snapshots, or move etcd to a plain volume.")
                  .then(Step.run("To see them", HostCommand.LOGICAL_VOLUMES)));
    };
  }

  /** A remount succeeds, but changes nothing. XFS replays its log only when it is mounted. */
  private List<Step> mountAgain(LayerFault fault) {
    String mountPoint = fault.part();
    if (mountPoint == null) {
      return List.of(
          Step.of(
                  "The file system needs a new mount, and a remount is not enough. Unmount it"
                      + " everywhere and mount it again, or restart the node.")
              .as(Step.Action.MOUNT_AGAIN));
    }
    Map<String, Argument> values =
        Map.of(
            "DEVICE", origin.apply("/dev/" + fault.layer()),
            "MOUNT_POINT", origin.apply(mountPoint));
    List<Step> steps =
        fault.kind() == LayerFault.Kind.JOURNAL_ABORTED
            ? List.of(
                Step.run(
                        "Unmount and check it. If it is busy, restart the node instead",
                        HostCommand.UNMOUNT_AND_CHECK)
                    .as(Step.Action.MOUNT_AGAIN),
                Step.run("Unless that reports damage, mount it again", HostCommand.MOUNT))
            : List.of(
                Step.run("Unmount it. If it is busy, restart the node instead", HostCommand.UNMOUNT)
                    .as(Step.Action.MOUNT_AGAIN),
                Step.run("Mount it again. If that fails, it needs a repair", HostCommand.MOUNT));
    return steps.stream().map(each -> each.fill(values)).toList();
  }

  /**
   * Resuming a device also activates a table that an interrupted command has loaded. So does
   * lvchange --refresh, if the live table matches LVM's metadata (decision 0087).
   */
  private Step resume(LayerFault fault) {
    if (fault.amount() != 1) {
      return Step.run(
          fault.amount() == 0
              ? "Resume it only if no command is at work on it, and each device has only a live"
                  + " table. To see them"
              : "Do not resume it yet, because a command has loaded a new table. If that command"
                  + " has exited, drop the table with dmsetup clear, and check again. To see which"
                  + " device has both tables",
          HostCommand.DEVICE_TABLES);
    }
    return fault.part() == null
        ? run(
            "If it is still suspended and no LVM or cryptsetup command is at work, resume it",
            HostCommand.RESUME_DEVICE,
            fault.layer())
        : run(
            "If it is still suspended and no LVM command is at work, let LVM resume it",
            HostCommand.REFRESH_VOLUME,
            fault.part());
  }

  /**
   * Returns the steps that enlarge a pool by a fifth, which is LVM's own default, and by at least 1
   * GiB.
   */
  public List<Step> extendPool(String pool, long sizeBytes) {
    return List.of(
        Step.run("Extend the pool", HostCommand.EXTEND_POOL)
            .fill("SIZE", number(Math.max(1, (sizeBytes / 5) >> 30)))
            .value(origin.apply(pool), "POOL"),
        Step.of(
                "If its volume group has less room, use a smaller size, add a disk or remove"
                    + " snapshots.")
            .then(Step.run("To see which volumes fill the pool", HostCommand.LOGICAL_VOLUMES)));
  }

  /** Returns the step that doubles a pool's metadata. */
  public List<Step> extendMetadata(String pool, long sizeBytes) {
    return List.of(
        Step.run("Extend the pool's metadata", HostCommand.EXTEND_POOL_METADATA)
            .fill("SIZE", number(Math.max(1, sizeBytes >> 20)))
            .value(origin.apply(pool), "POOL"));
  }

  private Step run(String text, HostCommand command, String device) {
    return Step.run(text, command).value(origin.apply(device), "DEVICE");
  }

  private static Argument number(long value) {
    return new Argument.Trusted(Long.toString(value));
  }
}
