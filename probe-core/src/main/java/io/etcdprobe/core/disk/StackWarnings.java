package io.etcdprobe.core.disk;

import io.etcdprobe.core.common.latency.ValueText;
import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.common.storage.Headroom;
import io.etcdprobe.core.common.storage.Layer;
import io.etcdprobe.core.common.storage.LayerSteps;
import io.etcdprobe.core.common.storage.StackFaults;
import io.etcdprobe.core.common.storage.StorageStack;
import io.etcdprobe.core.common.storage.TargetWarning;
import io.etcdprobe.core.common.text.Step;
import java.util.ArrayList;
import java.util.List;

/** Says what the layers under a directory will cost or risk. */
public final class StackWarnings {

  private StackWarnings() {}

  /** Returns the warnings and the notes. */
  public static List<TargetWarning> of(StorageStack stack) {
    List<TargetWarning> all = new ArrayList<>();
    StackFaults faults = new StackFaults(stack);
    faults
        .blocking()
        .or(faults::degraded)
        .ifPresent(fault ->
            all.add(
                new TargetWarning(
                    TargetWarning.LAYER, fault.text(), true, LayerSteps.MEASURED.of(fault))));
    faults
        .syncing()
        .ifPresent(fault ->
            all.add(
                new TargetWarning(
                    TargetWarning.RAID,
                    fault.text() + ", which can slow writes",
                    false,
                    Step.of("Wait for it to finish."))));
    for (Layer layer : stack.layers()) {
      if (layer.kind() == Layer.Kind.SNAPSHOT) {
        all.add(
            new TargetWarning(
                TargetWarning.SNAPSHOT,
                layer.name()
                    + " is or has a classic LVM snapshot, so an append takes about 3 times as many"
                    + " writes and flushes",
                false,
                Step.of("Remove the snapshot, and back up etcd with its own snapshots.")));
      }
      if (layer.pool() != null) {
        pool(layer, layer.pool(), all);
      }
    }
    return all;
  }

  private static void pool(Layer layer, Layer.Pool pool, List<TargetWarning> all) {
    String name = "the thin pool " + layer.name();
    if (pool.usage() == null) {
      all.add(
          new TargetWarning(
              TargetWarning.HIDDEN_POOL,
              "the usage of " + name + " is not visible, so the free space is unknown",
              false,
              LayerSteps.SHOW_POOL));
    }
    for (Headroom room : Headroom.ofPool(layer)) {
      if (room.status() != Status.OK && !layer.usage().orElseThrow().exhausted()) {
        all.add(new TargetWarning(TargetWarning.LAYER, room.text(), true, room.steps()));
      }
    }
    if (pool.promisedBytes() > layer.sizeBytes()) {
      all.add(
          new TargetWarning(
              "overcommitted-pool",
              "%s has %s for volumes of %s, and etcd exits if any of them fills it"
                  .formatted(
                      name,
                      ValueText.bytes((double) layer.sizeBytes()),
                      ValueText.bytes((double) pool.promisedBytes())),
              false,
              Step.of("Give etcd a plain logical volume, or monitor the pool.")));
    }
  }
}
