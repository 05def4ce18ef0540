package io.etcdprobe.core.risk;

import io.etcdprobe.core.common.json.Keyed;
import io.etcdprobe.core.common.timing.MemberTiming;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The input of a ranking, from any source.
 *
 * @param time the end of the period that was asked for
 * @param voters the number of voting members, which may be more than were measured
 * @param sizes the size of the largest database over time, oldest first; empty if it is unknown
 */
public record Measurements(
    Source source,
    Instant time,
    MemberTiming timing,
    int voters,
    List<Member> members,
    List<Size> sizes) {

  /** Where the data comes from. */
  public enum Source implements Keyed {
    /** The history of one or more sidecars. */
    HISTORY,
    /** etcd's own metrics in a Prometheus. */
    PROMETHEUS,
    /** The members' counters since their start, which do not show when anything happened. */
    COUNTERS
  }

  /**
   * The data of one member.
   *
   * @param slots its slots, oldest first
   * @param joined when it last replaced a member of the same name; null if it did not
   */
  public record Member(String name, List<Slot> slots, @Nullable Instant joined) {

    /** Copies the list. */
    public Member {
      slots = List.copyOf(slots);
    }
  }

  /** The size of a database and its quota, in bytes. */
  public record Size(Instant time, double bytes, double quotaBytes) {}

  /** Copies the lists. */
  public Measurements {
    members = List.copyOf(members);
    sizes = List.copyOf(sizes);
  }
}
