package io.etcdprobe.core.common.storage;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The layers from a file system down to its disks.
 *
 * @param fileSystem the type, such as {@code ext4}; null if unknown
 * @param layers the layers, each before those that it is built on. It is empty without a block
 *     device
 * @param stopped why the file system takes no writes until it is mounted again; null unless the
 *     kernel shows that
 */
public record StorageStack(
    @Nullable String fileSystem, List<Layer> layers, @Nullable LayerFault stopped) {

  /** Creates a stack whose file system is not known to have stopped. */
  public StorageStack(@Nullable String fileSystem, List<Layer> layers) {
    this(fileSystem, layers, null);
  }

  /** Returns the first storage on the network that the layers use. */
  public Optional<Layer.Remote> remote() {
    return layers.stream().flatMap(each -> Stream.ofNullable(each.remote())).findFirst();
  }

  /** Copies the list. */
  public StorageStack {
    layers = List.copyOf(layers);
  }

  /** Returns the devices that are built on no other. */
  public List<Layer> disks() {
    return layers.stream().filter(each -> each.below().isEmpty()).toList();
  }

  /** Returns the thin pools. */
  public List<Layer> pools() {
    return layers.stream().filter(each -> each.pool() != null).toList();
  }

  /** Returns whether there is more than a local disk and its partition. */
  public boolean layered() {
    return remote().isPresent()
        || layers.stream()
            .anyMatch(each -> !each.below().isEmpty() && each.kind() != Layer.Kind.PARTITION);
  }

  /** Returns how many copies of each write reach the disks. */
  public int copies() {
    return layers.stream()
        .flatMap(each -> Stream.ofNullable(each.redundancy()))
        .mapToInt(Layer.Redundancy::copies)
        .reduce(1, Math::max);
  }

  /** Returns the least of a file system's free bytes and those of the visible pools. */
  public long freeBytes(long ofFileSystem) {
    return pools().stream()
        .flatMap(pool ->
            pool
                .usage()
                .map(used -> used.failed() ? 0 : Math.max(0, pool.sizeBytes() - used.dataBytes()))
                .stream())
        .reduce(ofFileSystem, Math::min);
  }

  /** Returns a pool whose usage is not visible, so that the free space is unknown. */
  public Optional<Layer> hiddenPool() {
    return pools().stream().filter(each -> each.usage().isEmpty()).findFirst();
  }

  /** Returns a pool, an LVM RAID or a multipath device whose state is not visible. */
  public Optional<Layer> hidden() {
    return hiddenPool()
        .or(() ->
            layers.stream()
                .filter(each ->
                    each.kind() == Layer.Kind.LVM_RAID || each.kind() == Layer.Kind.MULTIPATH)
                .filter(each -> each.redundancy() == null)
                .findFirst());
  }

  /** Returns this stack with the activity since an earlier reading. */
  public StorageStack since(StorageStack earlier) {
    return new StorageStack(
        fileSystem,
        layers.stream().map(each -> each.since(earlier.find(each.device()).orElse(each))).toList(),
        stopped);
  }

  Optional<Layer> find(String device) {
    return layers.stream().filter(each -> each.device().equals(device)).findFirst();
  }

  Stream<Layer> below(Layer layer) {
    return layer.below().stream().flatMap(device -> find(device).stream());
  }

  Stream<Layer> disksOf(Layer layer) {
    return layer.below().isEmpty()
        ? Stream.of(layer)
        : below(layer).flatMap(this::disksOf).distinct();
  }
}
