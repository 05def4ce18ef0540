package io.etcdprobe.fsync.host.facts;

import io.etcdprobe.core.common.text.HostCommand;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.disk.TargetWarning;
import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Finds problems in the RAID arrays (md(4)) that a device is built on. An array may be degraded, or
 * temporarily slow because it is being checked or rebuilt.
 */
final class RaidState {

  /** Values of md/sync_action while an array is reading or writing all of its disks. */
  private static final Set<String> BUSY = Set.of("resync", "recover", "reshape", "repair", "check");

  private RaidState() {}

  /**
   * Returns notes about the RAID arrays that a device is built on, if they are busy or degraded.
   *
   * @param device the device's directory in /sys/class/block
   */
  static List<TargetWarning> of(Path device) {
    List<TargetWarning> notes = new ArrayList<>();
    collect(device, notes);
    return notes;
  }

  private static void collect(Path device, List<TargetWarning> notes) {
    String name = String.valueOf(device.getFileName());
    String action = SmallFile.text(device.resolve("md/sync_action"));
    Long missing = SmallFile.number(device.resolve("md/degraded"));
    if (action != null && BUSY.contains(action)) {
      notes.add(
          note(
              name + " is busy (" + action + "), which slows writes",
              Step.run("Wait for it to finish", HostCommand.RAID_STATE)));
    } else if (missing != null && missing > 0) {
      notes.add(
          note(
              name + " is missing " + missing + " of its disks",
              Step.run("Replace the failed disks", HostCommand.RAID_STATE)));
    }
    Path slaves = device.resolve("slaves");
    if (Files.isDirectory(slaves)) {
      try (DirectoryStream<Path> children = Files.newDirectoryStream(slaves)) {
        for (Path child : children) {
          Path disk = child.toRealPath();
          collect(Files.exists(disk.resolve("partition")) ? disk.resolveSibling("") : disk, notes);
        }
      } catch (IOException | DirectoryIteratorException gone) {
        return;
      }
    }
  }

  private static TargetWarning note(String text, Step advice) {
    return new TargetWarning(TargetWarning.RAID, text, false, advice);
  }
}
