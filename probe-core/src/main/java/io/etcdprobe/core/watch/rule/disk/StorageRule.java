package io.etcdprobe.core.watch.rule.disk;

import io.etcdprobe.core.common.storage.LayerFault;
import io.etcdprobe.core.common.storage.LayerSteps;
import io.etcdprobe.core.common.storage.StackFaults;
import io.etcdprobe.core.common.storage.StorageStack;
import io.etcdprobe.core.common.text.HostCommand;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Measure;
import io.etcdprobe.core.finding.Remedies;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.watch.Thresholds;
import io.etcdprobe.core.watch.fact.Facts;
import io.etcdprobe.core.watch.fact.Supplies;
import io.etcdprobe.core.watch.rule.Rule;
import io.etcdprobe.core.watch.rule.Suspicion;
import io.etcdprobe.core.watch.sidecar.HostReading;
import io.etcdprobe.core.watch.window.Lookback;
import io.etcdprobe.core.watch.window.MemberWindow;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Reports the states of the local member's storage that need no slow write to be a problem. */
public final class StorageRule implements Rule {

  @Override
  public List<Suspicion> suspect(Facts facts) {
    List<Suspicion> found = new ArrayList<>();
    for (MemberWindow member : facts.window().members()) {
      HostReading host = Lookback.fresh(member.local().host(), facts.window().nowNanos());
      if (host != null) {
        Optional<LayerFault> stopped =
            host.stacks().stream().flatMap(each -> Stream.ofNullable(each.stopped())).findFirst();
        stopped.ifPresent(fault ->
            found.add(
                of(member, Cause.DISK_FULL, Severity.CRITICAL, fault)
                    .evidence(Measure.READ_ONLY, 1, "/sys/fs")));
        Supplies.volumes(host).stream()
            .filter(use -> stopped.isEmpty() && use.volume().readOnly())
            .forEach(use -> found.add(readOnly(member, use)));
        host.stacks().forEach(stack -> addLayers(member, stack, found));
      }
    }
    return found;
  }

  private static void addLayers(MemberWindow member, StorageStack stack, List<Suspicion> found) {
    StackFaults faults = new StackFaults(stack);
    faults
        .blocking()
        .ifPresent(fault ->
            found.add(
                switch (fault.kind()) {
                  case POOL_FULL, METADATA_FULL, POOL_FAILED ->
                      of(member, Cause.POOL_FULL, Severity.CRITICAL, fault);
                  // LVM suspends a volume for a moment whenever it changes it.
                  default ->
                      of(member, Cause.DISK_STALL, Severity.WARNING, fault)
                          .after(Thresholds.LASTING_NANOS);
                }));
    faults
        .degraded()
        .ifPresent(fault -> found.add(of(member, Cause.STORAGE_DEGRADED, Severity.WARNING, fault)));
    stack
        .hidden()
        .ifPresent(layer ->
            found.add(
                Suspicion.of(member, Cause.LAYER_NOT_VISIBLE, Severity.INFO)
                    .text(
                        (layer.pool() == null
                                ? "the redundancy of "
                                : "the usage of the thin pool ")
                            + layer.name()
                            + " is not visible (it needs root, or etcd-probe-dm-status.service)")
                    .evidence("layer_size_bytes", layer.sizeBytes(), "/sys/block")));
  }

  private static Suspicion of(
      MemberWindow member, Cause cause, Severity severity, LayerFault fault) {
    return Suspicion.of(member, cause, severity)
        .text(fault.text())
        .evidence(fault.kind().key().replace('-', '_'), 1, "/sys/block")
        .advice(Remedies.on(member.name(), LayerSteps.MEASURED.of(fault)))
        .asMeasured();
  }

  private static Suspicion readOnly(MemberWindow member, Supplies.Use use) {
    return Suspicion.of(member, Cause.DISK_FULL, Severity.CRITICAL)
        .text(use.name() + " is read-only, so etcd will exit at its next write")
        .evidence(Measure.READ_ONLY, 1, "statvfs")
        .evidence(Measure.VOLUME_FREE_BYTES, use.volume().freeBytes(), "statvfs")
        .evidence("volume_size_bytes", use.volume().sizeBytes(), "statvfs")
        .advice(
            Step.run("Look for I/O errors", HostCommand.KERNEL_ERRORS).on(member.name()).optional(),
            Step.of("Check the file system before you remount it."));
  }
}
