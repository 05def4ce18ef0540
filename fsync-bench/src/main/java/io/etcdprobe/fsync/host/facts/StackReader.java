package io.etcdprobe.fsync.host.facts;

import static io.etcdprobe.fsync.host.facts.SmallFile.text;

import io.etcdprobe.core.common.storage.Layer;
import io.etcdprobe.core.common.storage.Layer.Kind;
import io.etcdprobe.core.common.storage.StorageStack;
import io.etcdprobe.fsync.posix.PosixDirectory;
import io.etcdprobe.fsync.posix.PosixException;
import io.etcdprobe.fsync.posix.Volume;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads the layers under a block device from sysfs. It opens no device, so it does not wait for
 * one.
 */
public final class StackReader {

  /** Reads this machine. */
  public static final StackReader SYSTEM = new StackReader(Path.of("/sys"));

  private static final int SECTOR_BYTES = 512;
  private static final int METADATA_BLOCK_BYTES = 4096;

  /** The values of md/sync_action while an array reads or writes all of its disks. */
  private static final Set<String> BUSY = Set.of("resync", "recover", "reshape", "repair", "check");

  /** Matches the metadata blocks, the data blocks and the mode (thin-provisioning.rst). */
  private static final Pattern POOL =
      Pattern.compile(
          "thin-pool \\d+ (\\d{1,15})/(\\d{1,15}) (\\d{1,18})/([1-9]\\d{0,17}) \\S+ (\\S+)");

  /**
   * Matches the level, and a letter for each image, which is D or - if it is lost (dm-raid.rst).
   */
  private static final Pattern LVM_RAID = Pattern.compile(" raid (raid\\d+)\\S* \\d+ ([AaD-]+) ");

  /** Matches the used and the total sectors (snapshot.rst). */
  private static final Pattern SNAPSHOT = Pattern.compile(" snapshot (\\d{1,15})/(\\d{1,15})");

  /** LVM joins the group, the volume and a suffix with hyphens, and doubles those within them. */
  private static final Pattern LVM_NAME =
      Pattern.compile("((?:[^-]|--)++)-((?:[^-]|--)++)(?:-(\\w+))?");

  /** Matches the parts of LVM's RAID, cache, integrity and VDO volumes, which lvm(8) lists. */
  private static final Pattern OTHER_LVM_PART =
      Pattern.compile(".*(_([rm]image|rmeta|mlog|[wci]+orig|[cv]data|[ci]meta|cvol).*|-vpool)");

  private final Path sys;
  private final UnaryOperator<String> status;
  private final Supplier<String> tables;

  /** Creates a reader for the sys file system at a path. */
  public StackReader(Path sys) {
    this(sys, MapperStatus::of, MapperStatus::tables);
  }

  /** Takes the status of a mapped device by its name, and all devices' tables, from functions. */
  StackReader(Path sys, UnaryOperator<String> status, Supplier<String> tables) {
    this.sys = sys;
    this.status = status;
    this.tables = tables;
  }

  /** Returns a reader that runs no program, and so sees neither a pool's usage nor failed paths. */
  public static StackReader layoutOnly(Path sys) {
    return new StackReader(sys, _ -> "", () -> "");
  }

  /**
   * Returns the stack under a device. It has no layers if there is no such device.
   *
   * @param device the kernel's name, such as {@code vda1} or {@code dm-0}
   */
  public StorageStack read(@Nullable String fileSystem, String device) {
    return read(fileSystem, device, null);
  }

  private StorageStack read(@Nullable String fileSystem, String device, @Nullable Mount mount) {
    SequencedMap<String, Layer> found = new LinkedHashMap<>();
    try {
      if (!device.isEmpty()) {
        collect(sys.resolve("class/block").resolve(device).toRealPath(), found);
      }
    } catch (IOException | InvalidPathException gone) {
      found.clear();
    }
    return new StorageStack(
        fileSystem,
        List.copyOf(found.sequencedValues().reversed()),
        found.isEmpty()
            ? null
            : new StoppedFileSystems(sys.resolveSibling("proc"), sys)
                .find(fileSystem, device, mount));
  }

  /** Returns the stack under a mount, or null if it has no block device. */
  public @Nullable StorageStack read(@Nullable Mount mount) {
    Path device = mount == null ? null : new DeviceFacts(sys).directory(mount);
    return mount == null || device == null
        ? null
        : read(mount.type(), String.valueOf(device.getFileName()), mount);
  }

  /**
   * Returns the names that the kernel's log can use for a layer: its own, its number, and those of
   * its controller, port, SCSI address or iSCSI session.
   */
  public Set<String> namesInLog(Layer layer) {
    Set<String> names = new HashSet<>(List.of(layer.device(), layer.number()));
    try {
      Path directory = sys.resolve("class/block").resolve(layer.device()).toRealPath();
      for (Path part : directory) {
        names.add(part.toString());
        names.add(part.toString().replace("session", "connection"));
      }
      RemoteDevices.controllers(directory)
          .forEach(each -> names.add(String.valueOf(each.getFileName())));
    } catch (IOException | InvalidPathException gone) {
      // A device that was removed has only its own names.
    }
    names.removeIf(each -> each.chars().noneMatch(Character::isDigit));
    names.add(layer.device());
    return names;
  }

  /** Returns the space of a directory, with no more free than its thin pool has. */
  public static Volume space(PosixDirectory directory) throws PosixException {
    Volume volume = directory.volume();
    StorageStack stack = SYSTEM.read(mountOf(directory));
    return stack == null
        ? volume
        : new Volume(
            volume.sizeBytes(),
            stack.freeBytes(volume.freeBytes()),
            volume.inodes(),
            volume.freeInodes(),
            volume.readOnly());
  }

  /**
   * Returns how many bytes can change before a visible classic snapshot is full, or {@link
   * Long#MAX_VALUE}.
   */
  public long snapshotRoom(StorageStack stack) {
    return stack.layers().stream()
        .filter(each -> each.kind() == Kind.SNAPSHOT)
        .flatMap(each -> each.below().stream())
        .flatMap(origin -> list(sys.resolve("class/block").resolve(origin), "holders").stream())
        .flatMap(each -> SNAPSHOT.matcher(status.apply(text(each, "dm/name"))).results())
        .mapToLong(
            used -> SECTOR_BYTES * (Long.parseLong(used.group(2)) - Long.parseLong(used.group(1))))
        .reduce(Long.MAX_VALUE, Math::min);
  }

  /** Adds a device after those below it. */
  private Layer collect(Path directory, Map<String, Layer> found) throws IOException {
    String device = String.valueOf(directory.getFileName());
    Layer layer = found.get(device);
    if (layer == null) {
      boolean partition = Files.exists(directory.resolve("partition"));
      List<Layer> below = new ArrayList<>();
      for (Path each :
          partition
              ? List.of(directory.resolveSibling(""))
              : list(directory, "slaves").reversed()) {
        below.addFirst(collect(each.toRealPath(), found));
      }
      layer = layer(directory, partition ? Kind.PARTITION : kind(directory, below), below);
      found.put(device, layer);
    }
    return layer;
  }

  private Layer layer(Path directory, Kind kind, List<Layer> below) {
    String device = String.valueOf(directory.getFileName());
    String mapping = text(directory, "dm/name");
    Matcher lvm = LVM_NAME.matcher(mapping);
    String name =
        lvm.matches() && text(directory, "dm/uuid").startsWith("LVM-")
            ? (lvm.group(1) + "/" + lvm.group(2)).replace("--", "-")
            : mapping;
    DeviceStat stat = DeviceStat.read(directory.resolve("stat"));
    boolean suspended = number(directory, "dm/suspended") == 1;
    return new Layer(
        kind,
        device,
        name.isEmpty() ? device : name,
        mapping.isEmpty() ? null : mapping,
        text(directory, "dev"),
        bytes(directory),
        suspended,
        suspended ? hasInactiveTable() : null,
        stat == null ? Layer.Io.NONE : stat.io(),
        kind == Kind.POOL ? pool(directory, status.apply(mapping)) : null,
        switch (kind) {
          case RAID -> array(directory, below);
          case LVM_RAID -> images(status.apply(mapping), below);
          case MULTIPATH -> paths(status.apply(mapping), below);
          case DISK, UNKNOWN -> new RemoteDevices(sys).redundancy(directory);
          default -> null;
        },
        below.stream().map(Layer::device).toList(),
        kind == Kind.DISK || kind == Kind.UNKNOWN ? new RemoteDevices(sys).of(directory) : null);
  }

  /** LVM also resumes devices outside of this stack, such as snapshots, so all of them count. */
  private @Nullable Boolean hasInactiveTable() {
    String all = tables.get();
    if (all.contains("Both") || all.contains("Inactive")) {
      return true;
    }
    return all.contains("Live") ? Boolean.FALSE : null;
  }

  /** The tools that create a mapped device put their name at the start of its UUID. */
  private static Kind kind(Path directory, List<Layer> below) {
    if (Files.exists(directory.resolve("dm"))) {
      String uuid = text(directory, "dm/uuid");
      return switch (uuid.replaceFirst("\\d*-.*", "")) {
        case "LVM" -> volumeKind(text(directory, "dm/name"), below);
        case "CRYPT" ->
            uuid.matches("CRYPT-(INTEGRITY|VERITY|SUBDEV).*") ? Kind.UNKNOWN : Kind.CRYPT;
        case "mpath" -> Kind.MULTIPATH;
        case "part" -> Kind.PARTITION;
        default -> Kind.UNKNOWN;
      };
    }
    if (below.isEmpty()) {
      return Files.exists(directory.resolve("loop")) ? Kind.LOOP : Kind.DISK;
    }
    return Files.exists(directory.resolve("md")) ? Kind.RAID : Kind.UNKNOWN;
  }

  private static Kind volumeKind(String mapping, List<Layer> below) {
    List<String> parts = below.stream().flatMap(each -> Stream.ofNullable(each.mapping())).toList();
    if (parts.stream().anyMatch(each -> each.endsWith("_tdata"))) {
      return Kind.POOL;
    }
    if (below.stream().anyMatch(each -> each.kind() == Kind.POOL)) {
      return Kind.THIN;
    }
    if (parts.stream().anyMatch(each -> suffix(each).equals("real"))) {
      return Kind.SNAPSHOT;
    }
    if (parts.stream().anyMatch(each -> each.matches(".*_rmeta_\\d+"))) {
      return Kind.LVM_RAID;
    }
    if (parts.stream().anyMatch(OTHER_LVM_PART.asMatchPredicate())) {
      return Kind.UNKNOWN;
    }
    boolean hidden =
        !suffix(mapping).isEmpty()
            || mapping.matches(".*_t(data|meta)")
            || OTHER_LVM_PART.matcher(mapping).matches();
    return hidden ? Kind.INTERNAL : Kind.LINEAR;
  }

  private static String suffix(String mapping) {
    Matcher name = LVM_NAME.matcher(mapping);
    return name.matches() ? Objects.requireNonNullElse(name.group(3), "") : "";
  }

  private static Layer.Pool pool(Path directory, String status) {
    // LVM also puts a device with the pool's own name and size on top of it.
    String own = text(directory, "dm/name").replaceFirst("-tpool$", "");
    long promised =
        list(directory, "holders").stream()
            .filter(each -> !text(each, "dm/name").equals(own))
            .mapToLong(StackReader::bytes)
            .sum();
    Matcher used = POOL.matcher(status);
    if (!used.find()) {
      boolean failed = status.contains("thin-pool Fail") || status.contains("thin-pool Error");
      return new Layer.Pool(promised, failed ? new Layer.PoolUsage(0, 0, 0, false, true) : null);
    }
    double share = Double.parseDouble(used.group(3)) / Double.parseDouble(used.group(4));
    return new Layer.Pool(
        promised,
        new Layer.PoolUsage(
            Math.round(share * bytes(directory)),
            Long.parseLong(used.group(1)) * METADATA_BLOCK_BYTES,
            Long.parseLong(used.group(2)) * METADATA_BLOCK_BYTES,
            used.group(5).equals("out_of_data_space"),
            used.group(5).equals("ro")));
  }

  /**
   * Reads an array (Documentation/admin-guide/md.rst). Failed and spare disks stay among its
   * slaves.
   */
  private static Layer.Redundancy array(Path directory, List<Layer> below) {
    String level = text(directory, "md/level");
    String action = text(directory, "md/sync_action");
    List<String> working =
        below.stream()
            .map(Layer::device)
            .filter(each -> {
              String state = text(directory, "md/dev-" + each + "/state");
              return state.contains("in_sync") && !state.contains("faulty");
            })
            .toList();
    List<String> flawed =
        working.stream()
            .filter(each ->
                text(directory, "md/dev-" + each + "/state")
                        .matches(".*(write_error|want_replacement|blocked).*")
                    || !text(directory, "md/dev-" + each + "/bad_blocks").isEmpty())
            .toList();
    long missing = number(directory, "md/degraded");
    // The two lowest bytes of a RAID 10's layout are its numbers of near and far copies.
    long layout = number(directory, "md/layout");
    long copies =
        switch (level) {
          case "raid1" -> number(directory, "md/raid_disks") - missing;
          case "raid10" -> (layout & 0xff) * (layout >> 8 & 0xff);
          default -> 1;
        };
    return new Layer.Redundancy(
        level,
        (int) (working.size() + missing),
        working,
        flawed,
        (int) Math.max(1, copies),
        BUSY.contains(action) ? action : null,
        1024 * number(directory, "md/sync_speed"));
  }

  private static Layer.@Nullable Redundancy images(String status, List<Layer> below) {
    Matcher raid = LVM_RAID.matcher(status);
    if (!raid.find()) {
      return null;
    }
    String health = raid.group(2);
    List<String> working =
        IntStream.range(0, health.length())
            .filter(i -> Character.toUpperCase(health.charAt(i)) == 'A')
            .boxed()
            .flatMap(i -> below.stream().filter(each -> each.name().endsWith("_rimage_" + i)))
            .map(Layer::device)
            .toList();
    return new Layer.Redundancy(
        raid.group(1),
        health.length(),
        working,
        List.of(),
        raid.group(1).equals("raid1") ? working.size() : 1,
        null,
        0);
  }

  /**
   * The status has each path's number, followed by A if it is active, or F if it has failed. A lost
   * connection is visible without it.
   */
  private static Layer.@Nullable Redundancy paths(String status, List<Layer> below) {
    boolean visible = status.contains(" multipath ");
    List<String> working =
        below.stream()
            .filter(each -> !visible || status.contains(" " + each.number() + " A "))
            .filter(each -> each.remote() == null || !each.remote().lost())
            .map(Layer::device)
            .toList();
    return visible || working.size() < below.size()
        ? new Layer.Redundancy(null, below.size(), working, List.of(), 1, null, 0)
        : null;
  }

  private static List<Path> list(Path device, String name) {
    Path directory = device.resolve(name);
    return Stream.ofNullable(directory.toFile().list())
        .flatMap(Stream::of)
        .sorted()
        .map(directory::resolve)
        .toList();
  }

  private static long bytes(Path directory) {
    return number(directory, "size") * SECTOR_BYTES;
  }

  private static long number(Path directory, String file) {
    return Math.max(0, Cgroups.number(text(directory, file)));
  }

  /** Finds the mount by the device number, except on btrfs, whose numbers belong to no device. */
  private static @Nullable Mount mountOf(PosixDirectory directory) throws PosixException {
    String number = directory.status().deviceNumber();
    if (!number.startsWith("0:")) {
      return new Mount(number, Path.of("/"), "", "", List.of());
    }
    try {
      return new TargetInspector().mountOf(directory.stablePath().toRealPath());
    } catch (IOException moved) {
      return null;
    }
  }
}
