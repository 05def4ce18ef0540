package io.etcdprobe.core.watch.window;

import io.etcdprobe.core.common.stall.Wait;
import io.etcdprobe.core.common.stall.WaitDetail;
import io.etcdprobe.core.member.ReadResult;
import io.etcdprobe.core.watch.sidecar.HostReading;
import io.etcdprobe.core.watch.sidecar.HostReading.Volume;
import io.etcdprobe.core.watch.sidecar.MemberMemory;
import io.etcdprobe.core.watch.sidecar.MemberVolumes;
import io.etcdprobe.core.watch.sidecar.MemberVolumes.Storage;
import io.etcdprobe.core.watch.sidecar.TableReading;
import io.etcdprobe.core.watch.window.MemberWindow.LocalReadings;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a command has read on its own node, beside a sidecar's report. The paths, units and devices
 * in its steps come only from here (SECURITY.md).
 *
 * @param host the readings of the machine, oldest first; empty if its volume could not be read
 * @param waits what the member's threads waited for; empty if they were not sampled
 * @param limits the limits that the report names, as the kernel and the supervisor have them now
 * @param stopped this node's member if it is stopped; otherwise null
 */
public record NodeSample(
    List<ReadResult<HostReading>> host,
    List<Wait> waits,
    List<WaitDetail> limits,
    NodeReading.@Nullable Stopped stopped) {
  /** The sample of a command that could read nothing. */
  public static final NodeSample NONE = new NodeSample(List.of(), List.of(), List.of(), null);

  /** Copies the lists. */
  public NodeSample {
    host = List.copyOf(host);
    waits = List.copyOf(waits);
    limits = List.copyOf(limits);
  }

  /**
   * Returns a sidecar's readings with their numbers, but with this sample's layers, limits,
   * warnings and stopped member, because the rules put those into steps.
   */
  public ClusterWindow replacePlaces(ClusterWindow foreign) {
    Membership members = foreign.membership();
    NodeReading node = members.node();
    return new ClusterWindow(
        foreign.nowNanos(),
        foreign.now(),
        foreign.members().stream().map(this::replacePlaces).toList(),
        members.with(
            members.moved(),
            members.separate(),
            members.listed(),
            new NodeReading(node.alone(), node.waiting(), stopped, node.hung(), node.ladder())),
        foreign.alarms(),
        foreign.otherwise(),
        foreign.leaderChangesNanos(),
        foreign.leaderMovesNanos(),
        foreign.probeDelays(),
        foreign.clockStepNanos(),
        foreign.kubernetes(),
        foreign.revisionDrop(),
        foreign.certificates(),
        foreign.comparison());
  }

  private MemberWindow replacePlaces(MemberWindow member) {
    LocalReadings local = member.local();
    return new MemberWindow(
        member.name(),
        member.id(),
        member.endpoint(),
        member.learner(),
        member.everAnswered(),
        member.status(),
        member.metrics(),
        member.raft(),
        member.live(),
        member.health(),
        member.canary(),
        member.stalls(),
        new LocalReadings(
            replacePlaces(local.host()),
            local.connections(),
            local.probe(),
            local.start(),
            local.waits().isEmpty() && !local.host().isEmpty()
                ? waits
                : local.waits().stream()
                    .map(each -> new Wait(each.fromNanos(), each.toNanos(), each.reason(), null))
                    .toList(),
            replacePlaces(local.trend())),
        member.sizes(),
        member.shutdownNanos());
  }

  private List<ReadResult<HostReading>> replacePlaces(List<ReadResult<HostReading>> foreign) {
    HostReading own = Lookback.last(host);
    return foreign.stream()
        .map(each -> each.<HostReading>map(reading -> replacePlaces(reading, own)))
        .toList();
  }

  private static HostReading replacePlaces(HostReading foreign, @Nullable HostReading own) {
    MemberVolumes theirs = foreign.memberVolumes();
    MemberVolumes ours = own == null ? null : own.memberVolumes();
    MemberMemory used = foreign.memory();
    MemberMemory limited = own == null ? null : own.memory();
    return new HostReading(
        replacePlaces(foreign.volume(), own == null ? null : own.volume()),
        foreign.cpus(),
        foreign.busyNanos(),
        foreign.stealNanos(),
        foreign.pressure(),
        foreign.device(),
        theirs == null
            ? ours
            : new MemberVolumes(
                replacePlaces(theirs.data(), ours == null ? null : ours.data()),
                theirs.wal() == null
                    ? null
                    : replacePlaces(theirs.wal(), ours == null ? null : ours.ofWal())),
        used == null || limited == null
            ? limited
            : new MemberMemory(
                limited.limit(),
                used.limitBytes(),
                used.heldBytes(),
                used.swappedBytes(),
                limited.swap()),
        foreign.tables().stream().filter(each -> own != null && hasLimit(own, each)).toList());
  }

  /** A step's new limit comes from the old one, so a wrong one could lower it. */
  private static boolean hasLimit(HostReading own, TableReading foreign) {
    return foreign.used() / 4 <= foreign.limit()
        && own.tables().stream()
            .anyMatch(each -> each.kind() == foreign.kind() && each.limit() == foreign.limit());
  }

  private static Storage replacePlaces(Storage foreign, @Nullable Storage own) {
    return new Storage(
        replacePlaces(foreign.volume(), own == null ? null : own.volume()),
        foreign.device(),
        foreign.probed());
  }

  private static Volume replacePlaces(Volume foreign, @Nullable Volume own) {
    return new Volume(
        foreign.sizeBytes(),
        foreign.freeBytes(),
        foreign.freeInodes(),
        foreign.readOnly(),
        own == null ? List.of() : own.warnings(),
        foreign.inodes(),
        own == null ? null : own.stack());
  }
}
