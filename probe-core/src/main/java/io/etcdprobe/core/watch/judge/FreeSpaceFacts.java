package io.etcdprobe.core.watch.judge;

import io.etcdprobe.core.canstop.FreeSpace;
import io.etcdprobe.core.watch.member.FlagsReading;
import io.etcdprobe.core.watch.sidecar.HostReading;
import io.etcdprobe.core.watch.window.Lookback;
import io.etcdprobe.core.watch.window.MemberWindow;
import org.jspecify.annotations.Nullable;

/** Derives a member's free space from the readings of its machine. */
final class FreeSpaceFacts {

  private FreeSpaceFacts() {}

  /** Returns a member's free space, or null if there is no current reading of its machine. */
  static @Nullable FreeSpace of(@Nullable MemberWindow member, long nowNanos) {
    HostReading host = member == null ? null : Lookback.fresh(member.local().host(), nowNanos);
    if (member == null || host == null) {
      return null;
    }
    if (host.memberVolumes() != null) {
      return host.memberVolumes().freeSpace();
    }
    // The probe's directory should be on the WAL volume, which may differ from the database volume.
    Long probed = host.volume().usableBytes();
    return hasWalDir(member) ? new FreeSpace(null, probed) : new FreeSpace(probed, null);
  }

  private static boolean hasWalDir(MemberWindow member) {
    FlagsReading flags = member.local().start();
    return (flags != null && flags.walDir())
        || member.raft().stream().anyMatch(raft -> raft.answer() != null && raft.answer().walDir());
  }
}
