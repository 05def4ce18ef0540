package io.etcdprobe.core.watch.judge;

import io.etcdprobe.core.common.stall.StallReason;
import io.etcdprobe.core.common.stall.WaitDetail;
import io.etcdprobe.core.common.stall.WaitReason;
import io.etcdprobe.core.common.storage.LayerFault;
import io.etcdprobe.core.common.storage.StackFaults;
import io.etcdprobe.core.common.storage.StorageStack;
import io.etcdprobe.core.member.ReadResult;
import io.etcdprobe.core.watch.sidecar.HostReading;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds what the layers under a member did in a period. This needs no access to its threads. */
final class StackActivity {

  private StackActivity() {}

  /**
   * Returns the stacks, with their activity between the readings that are closest around a period.
   */
  static List<StorageStack> between(
      List<ReadResult<HostReading>> host, long fromNanos, long toNanos) {
    HostReading first = null;
    HostReading last = null;
    for (ReadResult<HostReading> read : host) {
      if (read.ok()) {
        last = read.answer();
        first = first == null || read.endNanos() - fromNanos <= 0 ? last : first;
        if (read.endNanos() - toNanos >= 0) {
          break;
        }
      }
    }
    if (first == null || last == null) {
      return List.of();
    }
    StorageStack before =
        new StorageStack(
            null, first.stacks().stream().flatMap(each -> each.layers().stream()).toList());
    return last.stacks().stream().map(each -> each.since(before)).toList();
  }

  /** Returns the layer that explains a stall of the disk. */
  static Optional<StallReason> reason(
      List<ReadResult<HostReading>> host, long fromNanos, long toNanos) {
    long middle = fromNanos + (toNanos - fromNanos) / 2;
    return Stream.concat(
            between(host, middle, middle).stream()
                .flatMap(each -> new StackFaults(each).blocking().stream())
                .map(fault -> unsampled(WaitReason.BLOCKED_LAYER, fault)),
            between(host, fromNanos, toNanos).stream()
                .flatMap(each -> new StackFaults(each).slowArray().stream())
                .map(fault -> unsampled(WaitReason.SLOW_LAYER, fault)))
        .findFirst();
  }

  private static StallReason unsampled(WaitReason kind, LayerFault fault) {
    return new StallReason(kind, WaitDetail.of(fault), 0, Map.of());
  }
}
