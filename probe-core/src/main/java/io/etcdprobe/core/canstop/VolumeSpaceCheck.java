package io.etcdprobe.core.canstop;

import io.etcdprobe.core.availability.FreeSpace;
import io.etcdprobe.core.availability.MemberAvailability;
import io.etcdprobe.core.availability.ServingState;
import io.etcdprobe.core.common.text.Step;
import java.util.ArrayList;
import java.util.List;

/** Checks that a member's volumes have enough free space for a restart or a defragmentation. */
final class VolumeSpaceCheck {

  /** The size of the WAL segment that etcd preallocates at startup (wal.go, SegmentSizeBytes). */
  private static final long SEGMENT_BYTES = 64_000_000;

  /** The database file grows in steps of about this size (bbolt, DefaultAllocSize). */
  private static final long GROWTH_BYTES = 17_000_000;

  private static final double MEGABYTE = 1e6;

  private VolumeSpaceCheck() {}

  static List<StopReason> check(MemberAvailability member, StopPurpose purpose) {
    if (purpose.removes()) {
      return List.of();
    }
    FreeSpace free = member.freeSpace();
    Long data = free == null ? null : free.dataBytes();
    Long wal = free == null ? null : free.walBytes();
    Long inUse = member.dbInUseBytes();
    // A defragmentation copies all data in use to a new file before it deletes the old file.
    long copied = purpose.stops() || inUse == null ? 0 : inUse;
    long needed = copied + (wal == null ? SEGMENT_BYTES : GROWTH_BYTES);
    String volume = wal == null ? "its volume" : "its database volume";
    List<StopReason> reasons = new ArrayList<>();
    if (wal != null && wal < SEGMENT_BYTES && purpose.stops()) {
      reasons.add(tooFull("its WAL volume", wal, SEGMENT_BYTES, purpose));
    }
    if (data != null && data < needed) {
      reasons.add(tooFull(volume, data, needed, purpose));
    } else if (!purpose.stops() && inUse == null) {
      reasons.add(StopReason.unknown("the size of its database is unknown"));
    } else if (data == null) {
      List<Step> advice =
          member.service().state() == ServingState.DOWN
              ? List.of()
              : List.of(
                  Step.of(
                          "To check it, run this command with sudo on "
                              + Step.name(member.name())
                              + ".")
                      .as(Step.Action.RERUN_ON_NODE));
      // The free space is unknown. This matters only if a defragmentation has to copy a large
      // database. Otherwise, the member needs room for about one WAL segment, and a running member
      // normally has that.
      reasons.add(
          copied > SEGMENT_BYTES && !purpose.rolling()
              ? new StopReason(
                  StopVerdict.UNKNOWN,
                  "the defragmentation needs "
                      + megabytes(needed)
                      + ", and its free disk space cannot be seen from here",
                  advice)
              : new StopReason(StopVerdict.YES, "its free disk space was not checked", advice));
    }
    return reasons;
  }

  private static StopReason tooFull(String volume, long free, long needed, StopPurpose purpose) {
    return new StopReason(
        StopVerdict.NO,
        "%s has %s free, and %s needs %s"
            .formatted(
                volume,
                megabytes(free),
                purpose.stops() ? "the start" : "the defragmentation",
                megabytes(needed)),
        List.of(Step.of("Free some space first.")));
  }

  private static String megabytes(long bytes) {
    return Math.round(bytes / MEGABYTE) + " MB";
  }
}
