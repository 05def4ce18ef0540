package io.etcdprobe.core.check;

import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Doubt;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Measure;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.finding.WatchReport;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Divides the status of a cluster among the rows of the checklist. No row is worse than it. */
public record TopicStatus(WatchReport watch) {

  /**
   * Returns the status of a row, or null if nothing is known about it.
   *
   * @param measured whether the row's values were measured
   */
  public @Nullable Status of(Topic topic, boolean measured) {
    if (topic == Topic.QUORUM && watch.findings().stream().anyMatch(Finding::isolated)) {
      return Status.CRITICAL;
    }
    Status found = Finding.worst(topic.select(watch.findings()));
    if (found != Status.OK) {
      return found;
    }
    if (!topic.select(watch.unconfirmed()).isEmpty() || (measured && doubt(topic).isPresent())) {
      return Status.UNKNOWN;
    }
    return !measured ? null : topic == Topic.QUORUM ? quorum() : Status.OK;
  }

  /** Returns whether a row is about each member's machine, and a member could not be measured. */
  public boolean partial(Topic topic) {
    return (topic == Topic.DISK || topic == Topic.CPU)
        && watch.respondingCount() != watch.members().size();
  }

  /** Returns why the measurements of a row prove nothing. A known problem explains most doubts. */
  public Optional<Doubt.Kind> doubt(Topic topic) {
    boolean open = watch.status() == Status.UNKNOWN;
    return watch.doubts().stream()
        .map(Doubt::kind)
        .filter(kind ->
            switch (kind) {
              case TUNNEL -> topic == Topic.QUORUM;
              case GROWING -> topic == Topic.DATABASE;
              case TESTS_FAIL, TESTS_SLOW, PROBE_STARVED -> open && topic == Topic.QUORUM;
              case WAITING, TOO_EARLY -> open && topic != Topic.QUORUM;
              case PROXY, NO_RESPONSE, UNCONFIRMED, NOT_STARTED -> false;
            })
        .findFirst();
  }

  /** Returns the members that are cut off from their peers, and so do not count for the quorum. */
  public List<String> cutOff() {
    return watch.findings().stream()
        .filter(each -> each.cause() == Cause.NETWORK_PARTITION && !each.isolated())
        .filter(each -> each.severity() != Severity.INFO)
        .map(Finding::member)
        .distinct()
        .sorted()
        .toList();
  }

  private @Nullable Status quorum() {
    boolean led = !watch.cluster().leader().isEmpty();
    int silent = watch.members().size() - watch.respondingCount();
    long reachedByPeers =
        watch.members().stream()
            .filter(member -> !member.reachable())
            .filter(member ->
                watch.findings().stream()
                    .filter(found -> found.member().equals(member.name()))
                    .anyMatch(found ->
                        found.cause() == Cause.NOT_REACHABLE
                            || Measure.REACHED_BY_PEERS.of(found.evidence()) > 0))
            .count();
    if (led && silent == 0) {
      return cutOff().isEmpty() ? Status.OK : Status.WARNING;
    }
    return switch (watch.status()) {
      case OK -> null;
      case UNKNOWN -> Status.UNKNOWN;
      case WARNING, CRITICAL -> led && silent == reachedByPeers ? null : Status.WARNING;
    };
  }
}
