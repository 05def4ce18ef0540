package io.etcdprobe.core.watch.fact;

import io.etcdprobe.core.common.storage.Headroom;
import io.etcdprobe.core.common.storage.Headroom.Kind;
import io.etcdprobe.core.common.storage.StorageStack;
import io.etcdprobe.core.common.text.HostCommand;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.finding.Remedies;
import io.etcdprobe.core.member.EtcdMetric;
import io.etcdprobe.core.member.MetricsReading;
import io.etcdprobe.core.watch.sidecar.HostReading;
import io.etcdprobe.core.watch.sidecar.HostReading.Volume;
import io.etcdprobe.core.watch.sidecar.MemberMemory;
import io.etcdprobe.core.watch.sidecar.MemberVolumes;
import io.etcdprobe.core.watch.sidecar.TableReading;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Lists what a member can run out of, according to one reading. */
public final class Supplies {

  /**
   * etcd keeps this many descriptors from its clients (server/embed/etcd.go,
   * reservedInternalFDNum).
   */
  private static final int RESERVED_DESCRIPTORS = 150;

  private static final List<Step> FREE_INODES =
      List.of(
          Step.of("Delete the many small files on that volume, but none in etcd's directory.")
              .then(Step.run("To see the volumes", HostCommand.FREE_INODES)));

  /**
   * A file system, and what it is to the member.
   *
   * @param name a phrase such as {@code its WAL volume}
   */
  public record Use(String name, Kind kind, Volume volume) {}

  private Supplies() {}

  /**
   * Returns the file systems of the member's database and WAL, and that of the probe if it is
   * another.
   */
  public static List<Use> volumes(HostReading host) {
    MemberVolumes known = host.memberVolumes();
    if (known == null) {
      return List.of(new Use("its volume", Kind.SPACE, host.volume()));
    }
    List<Use> all = new ArrayList<>();
    if (known.wal() != null) {
      all.add(new Use("its database volume", Kind.DATABASE_SPACE, known.data().volume()));
    }
    all.add(
        new Use(
            known.wal() == null ? "its volume" : "its WAL volume",
            Kind.SPACE,
            known.ofWal().volume()));
    if (!known.data().probed()
        && !known.ofWal().probed()
        && host.volume().sizeBytes() != known.ofWal().volume().sizeBytes()) {
      all.add(new Use("the probed volume", Kind.SPACE, host.volume()));
    }
    return all;
  }

  /** Returns the space, the inodes, the thin pools, the memory limit and the kernel's tables. */
  public static List<Headroom> of(HostReading host) {
    List<Headroom> all = new ArrayList<>();
    for (Use use : volumes(host)) {
      Volume volume = use.volume;
      if (volume.sizeBytes() > 0) {
        all.add(
            new Headroom(
                use.kind,
                use.name,
                volume.sizeBytes() - volume.freeBytes(),
                volume.sizeBytes(),
                List.of()));
      }
      Long free = volume.freeInodes();
      if (free != null) {
        long total = Objects.requireNonNullElse(volume.inodes(), free);
        all.add(new Headroom(Kind.INODES, use.name, total - free, total, FREE_INODES));
      }
    }
    all.addAll(of(host.stacks(), host.memory()));
    for (TableReading table : host.tables()) {
      if (!table.roomy()) {
        all.add(
            new Headroom(
                table.kind().overcounts() ? Kind.OVERCOUNTED_TABLE : Kind.TABLE,
                table.kind().text(),
                table.used(),
                table.limit(),
                table.steps()));
      }
    }
    return all;
  }

  /** Returns the thin pools and the memory limit. */
  public static List<Headroom> of(List<StorageStack> stacks, @Nullable MemberMemory memory) {
    List<Headroom> all = new ArrayList<>();
    stacks.forEach(stack -> stack.pools().forEach(pool -> all.addAll(Headroom.ofPool(pool))));
    if (memory != null && memory.limit() != null) {
      all.add(
          new Headroom(
              Kind.MEMORY,
              "etcd",
              memory.heldBytes(),
              memory.limitBytes(),
              List.of(
                  Remedies.lift(
                      "If the node has memory to spare, lift the limit", memory.limit()))));
    }
    return all;
  }

  /**
   * Returns the file descriptors. Clients beyond the limit wait in the kernel's queue, and get no
   * error.
   */
  public static List<Headroom> of(MetricsReading metrics) {
    double open = metrics.value(EtcdMetric.DESCRIPTORS);
    double limit = metrics.value(EtcdMetric.DESCRIPTOR_LIMIT) - RESERVED_DESCRIPTORS;
    return limit > 0 && open >= 0
        ? List.of(new Headroom(Kind.DESCRIPTORS, "etcd", open, limit, List.of()))
        : List.of();
  }
}
