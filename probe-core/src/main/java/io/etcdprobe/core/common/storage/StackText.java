package io.etcdprobe.core.common.storage;

import io.etcdprobe.core.common.latency.ValueText;
import io.etcdprobe.core.common.text.OneLine;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Describes a stack in one line, such as {@code ext4 on vg/etcd (thin, pool 97% full) on md0 (RAID
 * 1) on vdc, vdd}.
 *
 * @param timed whether the stack has the activity of a recent period, so that the layers of a slow
 *     one show their latency
 */
public record StackText(StorageStack stack, boolean timed) {

  /** Returns the line. */
  public String line() {
    List<String> levels = new ArrayList<>(Stream.ofNullable(stack.fileSystem()).toList());
    List<Layer> level = stack.layers().stream().limit(1).toList();
    while (!level.isEmpty()) {
      levels.add(level.stream().map(this::describe).collect(Collectors.joining(", ")));
      level = level.stream().flatMap(this::shownBelow).distinct().toList();
    }
    return OneLine.of(String.join(" on ", levels));
  }

  /** Skips the hidden volumes of LVM, and the disk that a partition's name already tells. */
  private Stream<Layer> shownBelow(Layer layer) {
    return stack
        .below(layer)
        .filter(each ->
            layer.kind() != Layer.Kind.PARTITION
                || each.kind() != Layer.Kind.DISK
                || each.remote() != null)
        .flatMap(each ->
            each.kind() == Layer.Kind.POOL || each.kind() == Layer.Kind.INTERNAL
                ? shownBelow(each)
                : Stream.of(each));
  }

  private String describe(Layer layer) {
    boolean slow =
        timed
            && layer.io().writeMillis() > 0
            && stack.layers().stream()
                .anyMatch(each -> each.io().meanMillis() >= Layer.Io.SLOW_MILLIS);
    String facts =
        Stream.of(
                kind(layer),
                remote(layer.remote()),
                layer.suspended() ? "suspended" : "",
                slow ? ValueText.nanos(1e6 * layer.io().meanMillis()) + " per write" : "")
            .filter(each -> !each.isEmpty())
            .collect(Collectors.joining(", "));
    return layer.name() + (facts.isEmpty() ? "" : " (" + facts + ")");
  }

  private static String remote(Layer.@Nullable Remote remote) {
    return remote == null
        ? ""
        : (remote.protocol() + " " + remote.target()).strip() + (remote.lost() ? ", lost" : "");
  }

  private String kind(Layer layer) {
    return switch (layer.kind()) {
      case DISK, PARTITION, LOOP, LINEAR, POOL, INTERNAL -> "";
      case THIN ->
          "thin, pool "
              + stack
                  .below(layer)
                  .flatMap(pool ->
                      pool
                          .usage()
                          .map(used ->
                              used.failed()
                                  ? "failed"
                                  : ValueText.percent((double) used.dataBytes() / pool.sizeBytes())
                                      + " full")
                          .stream())
                  .findFirst()
                  .orElse("usage not visible");
      case SNAPSHOT -> "classic snapshot";
      case CRYPT -> "dm-crypt";
      case RAID, LVM_RAID, MULTIPATH -> redundancy(layer);
      case UNKNOWN -> layer.remote() == null ? "unknown kind" : "";
    };
  }

  private static String redundancy(Layer layer) {
    Layer.Redundancy state = layer.redundancy();
    if (state == null) {
      return (layer.kind() == Layer.Kind.MULTIPATH ? "multipath" : "RAID") + ", state not visible";
    }
    return Objects.requireNonNullElse(state.level(), "multipath").replace("raid", "RAID ")
        + (state.missing() > 0 ? ", degraded" : "")
        + (state.action() == null ? "" : ", " + LayerFault.syncing(state.action()));
  }
}
