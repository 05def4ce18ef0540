package io.etcdprobe.core.availability;

import java.util.List;

/** Whether the volume has the space for what follows. */
final class VolumeSpaceCheck {

  /** etcd reserves the next segment of its log when it starts (wal.go, SegmentSizeBytes). */
  private static final long SEGMENT_BYTES = 64_000_000;

  private static final double MEGABYTE = 1e6;

  private VolumeSpaceCheck() {}

  static List<StopReason> check(MemberAvailability member, StopPurpose purpose) {
    if (purpose.removes()) {
      return List.of();
    }
    Long inUse = member.dbInUseBytes();
    // A defragmentation writes all that is in use to a new file before it deletes the old one.
    long copied = purpose.stops() || inUse == null ? 0 : inUse;
    long needed = SEGMENT_BYTES + copied;
    Long free = member.freeBytes();
    if (free != null && free < needed) {
      return List.of(
          new StopReason(
              StopVerdict.NO,
              "its volume has "
                  + megabytes(free)
                  + " free, and "
                  + (purpose.stops() ? "the start" : "the defragmentation")
                  + " needs "
                  + megabytes(needed),
              "free some space first"));
    }
    // Less than a segment is what etcd has to find at any time.
    if (free == null && !purpose.stops() && (inUse == null || inUse > SEGMENT_BYTES)) {
      return List.of(
          new StopReason(
              StopVerdict.UNKNOWN,
              "the free space on its volume is not seen",
              inUse == null
                  ? "see that there is room for a copy of its database"
                  : "see that " + megabytes(needed) + " are free"));
    }
    return List.of();
  }

  private static String megabytes(long bytes) {
    return Math.round(bytes / MEGABYTE) + " MB";
  }
}
