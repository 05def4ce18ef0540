package io.etcdprobe.fsync.host.facts;

import static io.etcdprobe.fsync.host.facts.SmallFile.text;

import io.etcdprobe.core.common.storage.Layer.Redundancy;
import io.etcdprobe.core.common.storage.Layer.Remote;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the storage on the network behind a block device. Reads only sysfs, without root. */
record RemoteDevices(Path sys) {

  /** The states of a SCSI device whose transport is down, before and after its timeout. */
  private static final Set<String> LOST = Set.of("blocked", "transport-offline");

  private static final Set<String> FABRICS = Set.of("tcp", "rdma", "fc");

  /** Returns the other end of the device with this real path in sysfs, or null if it is local. */
  @Nullable Remote of(Path directory) {
    String name = String.valueOf(directory.getFileName());
    if (name.startsWith("nvme")) {
      return nvme(directory);
    }
    if (name.startsWith("rbd")) {
      Path image = sys.resolve("bus/rbd/devices").resolve(name.substring("rbd".length()));
      return new Remote("Ceph RBD", text(image, "pool") + "/" + text(image, "name"), false);
    }
    if (name.startsWith("nbd")) {
      return new Remote("NBD", text(directory, "backend"), false);
    }
    return name.startsWith("drbd") ? new Remote("DRBD", "", false) : scsi(directory);
  }

  private @Nullable Remote scsi(Path directory) {
    for (Path part : directory) {
      String name = part.toString();
      if (name.startsWith("session")) {
        Path connection =
            sys.resolve("class/iscsi_connection")
                .resolve(name.replace("session", "connection") + ":0");
        return new Remote(
            "iSCSI",
            at(
                text(sys.resolve("class/iscsi_session").resolve(name), "targetname"),
                text(connection, "persistent_address")),
            LOST.contains(text(directory, "device/state")));
      }
      if (name.startsWith("rport-")) {
        return new Remote(
            "Fibre Channel",
            text(sys.resolve("class/fc_remote_ports").resolve(name), "port_name"),
            LOST.contains(text(directory, "device/state")));
      }
    }
    return null;
  }

  private static @Nullable Remote nvme(Path directory) {
    List<Path> controllers = controllers(directory);
    if (controllers.isEmpty() || !FABRICS.contains(text(controllers.getFirst(), "transport"))) {
      return null;
    }
    Path first = controllers.getFirst();
    return new Remote(
        "NVMe-oF",
        at(text(first, "subsysnqn"), text(first, "address").replaceAll("^traddr=|,.*", "")),
        controllers.stream().noneMatch(each -> text(each, "state").equals("live")));
  }

  /** Returns the paths of an NVMe namespace, or the copies of a DRBD device; otherwise null. */
  @Nullable Redundancy redundancy(Path directory) {
    String name = String.valueOf(directory.getFileName());
    if (name.startsWith("drbd")) {
      return replicas(name.substring("drbd".length()));
    }
    List<Path> controllers = name.startsWith("nvme") ? controllers(directory) : List.of();
    List<String> live =
        controllers.stream()
            .filter(each -> text(each, "state").equals("live"))
            .map(each -> String.valueOf(each.getFileName()))
            .toList();
    return controllers.size() < 2 || live.isEmpty()
        ? null
        : new Redundancy(null, controllers.size(), live, List.of(), 1, null, 0);
  }

  /** DRBD 8 lists the state of both disks in /proc/drbd. DRBD 9 lists no devices there. */
  private @Nullable Redundancy replicas(String minor) {
    Matcher disks =
        Pattern.compile("(?m)^ *" + Pattern.quote(minor) + ": cs:.* ds:(\\w+)/(\\w+)")
            .matcher(text(sys.resolveSibling("proc"), "drbd"));
    if (!disks.find()) {
      return null;
    }
    List<String> current =
        Stream.of(disks.group(1), disks.group(2)).filter("UpToDate"::equals).toList();
    return new Redundancy("drbd", 2, current, List.of(), 1, null, 0);
  }

  /** With native multipath, a namespace's parent is a subsystem, which links to its controllers. */
  static List<Path> controllers(Path namespace) {
    Path parent = namespace.resolveSibling("");
    return Stream.concat(
            Stream.of(parent),
            Stream.ofNullable(parent.toFile().list())
                .flatMap(Stream::of)
                .sorted()
                .map(parent::resolve))
        .filter(each -> String.valueOf(each.getFileName()).matches("nvme\\d+"))
        .toList();
  }

  private static String at(String name, String address) {
    return address.isEmpty() ? name : name + " at " + address;
  }
}
