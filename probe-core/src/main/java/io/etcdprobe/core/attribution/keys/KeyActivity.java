package io.etcdprobe.core.attribution.keys;

import io.etcdprobe.core.finding.KeyGroup;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The writes that etcd-probe observed while it briefly watched etcd's keys.
 *
 * @param watchedNanos duration of the watch, in nanoseconds
 * @param putsPerSecond puts per second, 0 or more
 * @param deletesPerSecond deletes per second, including those caused by expired leases, 0 or more
 * @param bytesPerSecond size of the written keys and values, in bytes per second, 0 or more
 * @param uncountedShare maximum error of a group's share, 0 to 1. A share can be too low by this
 *     amount if there were too many different keys to count them all
 * @param groups the key groups with a significant share of the writes or bytes. The group with the
 *     most bytes is first
 * @param droppedMessage whether the watch stopped at a message that was too large to read. The
 *     changes in that message are not counted
 */
public record KeyActivity(
    long watchedNanos,
    double putsPerSecond,
    double deletesPerSecond,
    double bytesPerSecond,
    double uncountedShare,
    List<KeyGroup> groups,
    boolean droppedMessage) {

  /** A finding mentions a key group only if the group has at least this share of the writes. */
  private static final double MIN_NAMED_SHARE = 0.2;

  /** Copies the list. */
  public KeyActivity {
    groups = List.copyOf(groups);
  }

  /** Creates a result with complete counts, for an etcd watch that dropped no message. */
  public KeyActivity(
      long watchedNanos,
      double putsPerSecond,
      double deletesPerSecond,
      double bytesPerSecond,
      double uncountedShare,
      List<KeyGroup> groups) {
    this(
        watchedNanos,
        putsPerSecond,
        deletesPerSecond,
        bytesPerSecond,
        uncountedShare,
        groups,
        false);
  }

  /**
   * Returns a copy of these counts that is marked as incomplete. It is used when a message from the
   * etcd watch was dropped.
   */
  public KeyActivity withDroppedMessage() {
    return new KeyActivity(
        watchedNanos,
        putsPerSecond,
        deletesPerSecond,
        bytesPerSecond,
        uncountedShare,
        groups,
        true);
  }

  /**
   * Returns the key or key prefix with the most written bytes, or with the most changes if {@code
   * byBytes} is false. Returns empty if its share is too small. Also returns empty if a watch
   * message was dropped, because the counts are then incomplete.
   */
  public Optional<KeyGroup> largest(boolean byBytes) {
    return groups.stream()
        .max(Comparator.comparingDouble(group -> share(group, byBytes)))
        .filter(group -> !droppedMessage && share(group, byBytes) >= MIN_NAMED_SHARE);
  }

  /**
   * Returns the key or prefix with the most written bytes. If that has less than half of them, the
   * groups are added up to the longest prefix that has more, if there is one.
   */
  public Optional<KeyGroup> largestWithPrefixes() {
    Optional<KeyGroup> largest = largest(true);
    if (droppedMessage || largest.filter(group -> group.bytesShare() >= 0.5).isPresent()) {
      return largest;
    }
    return groups.stream()
        .flatMap(group -> KeyName.groups(group.name()).stream())
        .map(this::sum)
        .filter(prefix -> prefix.bytesShare() >= 0.5)
        .max(Comparator.comparingInt(prefix -> prefix.name().length()))
        .or(() -> largest);
  }

  private KeyGroup sum(String prefix) {
    return groups.stream()
        .filter(
            group -> group.name().equals(prefix) || KeyName.groups(group.name()).contains(prefix))
        .reduce(
            new KeyGroup(prefix, 0, 0, 0, 0, 0),
            (sum, group) ->
                new KeyGroup(
                    prefix,
                    sum.putsPerSecond() + group.putsPerSecond(),
                    sum.deletesPerSecond() + group.deletesPerSecond(),
                    sum.bytesPerSecond() + group.bytesPerSecond(),
                    sum.changesShare() + group.changesShare(),
                    sum.bytesShare() + group.bytesShare()));
  }

  private static double share(KeyGroup group, boolean byBytes) {
    return byBytes ? group.bytesShare() : group.changesShare();
  }
}
