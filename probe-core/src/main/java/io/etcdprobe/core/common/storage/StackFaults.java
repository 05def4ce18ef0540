package io.etcdprobe.core.common.storage;

import io.etcdprobe.core.common.storage.LayerFault.Kind;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the faults of a stack. Each method returns that of the lowest layer. */
public record StackFaults(StorageStack stack) {

  /** A device stands out if its writes take this many times as long as those of another. */
  private static final int OUTLIER = 5;

  /** A disk that has cost less time than this cannot explain a stall. */
  private static final long LEAST_MILLIS = 100;

  private static final Set<Layer.Kind> VOLUMES =
      Set.of(Layer.Kind.LINEAR, Layer.Kind.THIN, Layer.Kind.SNAPSHOT, Layer.Kind.LVM_RAID);

  private static final Set<Layer.Kind> REDUNDANT =
      Set.of(Layer.Kind.MULTIPATH, Layer.Kind.RAID, Layer.Kind.LVM_RAID);

  /** Returns what a slow disk means if it is on the network. */
  public static Optional<LayerFault> slowTarget(Layer disk) {
    return Optional.ofNullable(disk.remote())
        .map(remote -> new LayerFault(Kind.SLOW_TARGET, disk.name(), remote.text(), 0));
  }

  /** Returns a state in which writes cannot complete. */
  public Optional<LayerFault> blocking() {
    return lowest(this::blocks);
  }

  /** Returns a layer that has lost a disk, a path or a replica. */
  public Optional<LayerFault> degraded() {
    return lowest(layer ->
        Optional.ofNullable(layer.redundancy())
            .filter(state -> state.missing() > 0)
            .map(state -> lost(layer, state)));
  }

  private LayerFault lost(Layer layer, Layer.Redundancy state) {
    Layer.Remote remote = layer.remote();
    String unused =
        stack
            .below(layer)
            .filter(each -> !state.working().contains(each.device()))
            .map(each -> each.name() + (each.remote() == null ? "" : " to " + each.remote().text()))
            .collect(Collectors.joining(", "));
    String named = unused.isEmpty() ? null : unused;
    int missing = state.missing();
    return switch (layer.kind()) {
      case MULTIPATH -> new LayerFault(Kind.PATHS_LOST, layer.name(), named, missing);
      case LVM_RAID -> new LayerFault(Kind.DEGRADED_VOLUME, layer.name(), null, missing);
      case RAID ->
          state.action() == null
              ? new LayerFault(Kind.DEGRADED, layer.name(), named, missing)
              : new LayerFault(Kind.DEGRADED_AND_SYNCING, layer.name(), state.action(), missing);
      // NVMe has paths of its own, without the device mapper.
      default ->
          state.level() == null
              ? new LayerFault(
                  Kind.PATHS_LOST,
                  layer.name(),
                  remote == null ? null : "to " + remote.text(),
                  missing)
              : new LayerFault(Kind.REPLICA_LOST, layer.name(), null, missing);
    };
  }

  /** Returns an array that is being rebuilt or checked, which need not harm anyone. */
  public Optional<LayerFault> syncing() {
    return lowest(StackFaults::syncs);
  }

  /** Returns why an array was slow. The stack must have the activity of a stall. */
  public Optional<LayerFault> slowArray() {
    return lowest(layer ->
        layer.kind() == Layer.Kind.RAID
            ? syncs(layer)
                .filter(_ -> busyWithSync(layer))
                .or(() -> hungDisk(layer))
                .or(() -> slowDisk(layer))
            : Optional.empty());
  }

  /**
   * Returns a layer that was slow although those below it were not. The stack must have the
   * activity of a stall. An I/O limit on the disks looks the same, so rule that out first.
   */
  public Optional<LayerFault> slowByItself() {
    return stack.layers().reversed().stream()
        .filter(each -> each.io().slow())
        .findFirst()
        .filter(layer ->
            stack
                .below(layer)
                .allMatch(each -> OUTLIER * each.io().meanMillis() < layer.io().meanMillis()))
        .flatMap(layer ->
            switch (layer.kind()) {
              case CRYPT -> fault(Kind.SLOW_CRYPT, layer, 0);
              case THIN, SNAPSHOT -> fault(Kind.SLOW_VOLUME, layer, 0);
              default -> Optional.empty();
            });
  }

  private Optional<LayerFault> lowest(Function<Layer, Optional<LayerFault>> test) {
    return stack.layers().reversed().stream()
        .flatMap(each -> test.apply(each).stream())
        .findFirst();
  }

  private static Optional<LayerFault> fault(Kind kind, Layer layer, long amount) {
    return Optional.of(new LayerFault(kind, layer.name(), null, amount));
  }

  /**
   * Returns the highest suspended logical volume on or above a layer of LVM, or null. LVM suspends
   * a volume together with its hidden parts, and its commands take only the volume. It is null too
   * if a layer above is not suspended, because LVM may wait for that layer (decision 0087).
   */
  private @Nullable String suspendedVolume(Layer layer) {
    boolean mayWait =
        stack.layers().stream().anyMatch(each -> !each.suspended() && restsOn(each, layer));
    // Only LVM's names differ from those of dmsetup.
    return mayWait || layer.name().equals(layer.mapping())
        ? null
        : stack.layers().stream()
            .filter(each -> each.suspended() && VOLUMES.contains(each.kind()))
            .filter(each -> restsOn(each, layer))
            .map(Layer::name)
            .findFirst()
            .orElse(null);
  }

  private boolean restsOn(Layer upper, Layer lower) {
    return upper.equals(lower) || stack.below(upper).anyMatch(each -> restsOn(each, lower));
  }

  private Optional<LayerFault> blocks(Layer layer) {
    if (layer.suspended() && layer.mapping() != null) {
      int tables = layer.inactiveTable() == null ? 0 : layer.inactiveTable() ? 2 : 1;
      return Optional.of(
          new LayerFault(Kind.SUSPENDED, layer.mapping(), suspendedVolume(layer), tables));
    }
    if (layer.kind() == Layer.Kind.MULTIPATH
        && layer.redundancy() != null
        && layer.redundancy().working().isEmpty()) {
      return fault(Kind.NO_PATH, layer, 0);
    }
    Layer.Remote remote = layer.remote();
    if (remote != null
        && remote.lost()
        && stack.layers().stream()
            .noneMatch(each -> REDUNDANT.contains(each.kind()) && restsOn(each, layer))) {
      return Optional.of(new LayerFault(Kind.TARGET_LOST, layer.name(), remote.text(), 0));
    }
    return layer
        .usage()
        .flatMap(used -> {
          if (used.metadataBytes() > 0 && used.metadataBytes() >= used.metadataLimitBytes()) {
            return fault(Kind.METADATA_FULL, layer, used.metadataLimitBytes());
          }
          if (used.failed()) {
            return fault(Kind.POOL_FAILED, layer, 0);
          }
          return used.exhausted()
              ? fault(Kind.POOL_FULL, layer, layer.sizeBytes())
              : Optional.empty();
        });
  }

  /** The speed is rounded, so that the samples of one stall agree. */
  private static Optional<LayerFault> syncs(Layer layer) {
    return Optional.ofNullable(layer.redundancy())
        .filter(state -> state.action() != null)
        .map(state ->
            new LayerFault(
                Kind.SYNCING,
                layer.name(),
                state.action(),
                Long.highestOneBit(state.syncBytesPerSecond())));
  }

  /** Returns whether writes are slow, and most of the disks' work does not come from above. */
  private boolean busyWithSync(Layer array) {
    return stack.below(array).anyMatch(each -> each.io().bytes() > OUTLIER * array.io().bytes())
        && Stream.concat(Stream.of(array), stack.disksOf(array)).anyMatch(each -> each.io().slow());
  }

  private Optional<LayerFault> hungDisk(Layer array) {
    List<Layer> busy =
        stack
            .below(array)
            .filter(each -> diskIo(each).inFlight() > 0 || diskIo(each).slow())
            .toList();
    return busy.size() == 1 && array.below().size() > 1 && diskIo(busy.getFirst()).stuck()
        ? Optional.of(new LayerFault(Kind.HUNG_DISK, array.name(), busy.getFirst().device(), 0))
        : Optional.empty();
  }

  /** A disk that has a backlog, or more work than the others, need not be at fault. */
  private Optional<LayerFault> slowDisk(Layer array) {
    Layer.Redundancy state = Objects.requireNonNull(array.redundancy());
    List<Layer> legs =
        stack
            .below(array)
            .filter(each -> state.working().contains(each.device()) || each.io().writes() > 0)
            .sorted(Comparator.comparingDouble(each -> -diskIo(each).meanMillis()))
            .toList();
    if (legs.size() < 2) {
      return Optional.empty();
    }
    Layer.Io worst = diskIo(legs.getFirst());
    List<Layer.Io> others = legs.stream().skip(1).map(this::diskIo).toList();
    boolean alone =
        worst.slow()
            && worst.writeMillis() >= LEAST_MILLIS
            && worst.inFlight() < Layer.Io.BACKLOG
            && others.stream()
                .allMatch(each -> !each.slow() && OUTLIER * each.meanMillis() < worst.meanMillis())
            && others.stream()
                .anyMatch(each -> each.writes() > 0 && worst.bytes() <= OUTLIER * each.bytes());
    return alone
        ? Optional.of(
            new LayerFault(
                state.canLose(legs.getFirst().device()) ? Kind.SLOW_DISK : Kind.SLOW_NEEDED_DISK,
                array.name(),
                legs.getFirst().device(),
                0))
        : Optional.empty();
  }

  /** A partition's own counters leave out the rest of its disk. */
  private Layer.Io diskIo(Layer leg) {
    return stack
        .disksOf(leg)
        .map(Layer::io)
        .max(Comparator.comparingDouble(Layer.Io::meanMillis))
        .orElse(Layer.Io.NONE);
  }
}
