package io.etcdprobe.core.watch.history;

import io.etcdprobe.core.common.quorum.Majority;
import io.etcdprobe.core.member.EtcdMetric;
import io.etcdprobe.core.member.EtcdVersion;
import io.etcdprobe.core.member.MemberInfo;
import io.etcdprobe.core.member.MetricsReading;
import io.etcdprobe.core.member.ReadResult;
import io.etcdprobe.core.timeline.MemberPeriod;
import io.etcdprobe.core.timeline.MemberPeriod.State;
import io.etcdprobe.core.watch.window.ClusterWindow;
import io.etcdprobe.core.watch.window.Lookback;
import io.etcdprobe.core.watch.window.MemberWindow;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Finds the signs of planned work that one window cannot show: a newer version, a changed member
 * list, and a boot of this node (decision 0092). Not thread-safe.
 */
final class MemberChanges {

  /**
   * A boot since the previous sidecar ran.
   *
   * @param stopped when that sidecar was stopped; null if the node went down under it
   */
  private record Boot(@Nullable Instant stopped) {}

  private final Map<String, EtcdVersion> versions = new HashMap<>();

  /** The names of the members that have started, by ID. It is empty before the first list. */
  private Map<String, String> listed = Map.of();

  private @Nullable Boot boot;

  /**
   * Notes that the node has booted since the previous sidecar ran.
   *
   * @param stopped when that sidecar was stopped; null if the node went down under it
   */
  void booted(@Nullable Instant stopped) {
    boot = new Boot(stopped);
  }

  /** Forgets the members, because the time of a change during a gap is unknown. */
  void forget() {
    versions.clear();
    listed = Map.of();
  }

  /** Returns what has changed since the last call. */
  List<MemberPeriod> see(ClusterWindow window) {
    List<MemberPeriod> changes = new ArrayList<>();
    if (window.membership().known() && !window.membership().listed().isEmpty()) {
      addMembership(window, changes);
    }
    versions.keySet().retainAll(window.members().stream().map(MemberWindow::id).toList());
    for (MemberWindow member : window.members()) {
      MetricsReading page = Lookback.last(member.metrics());
      if (page != null && !member.id().isEmpty()) {
        addVersion(member, page, window, changes);
      }
    }
    addBoot(window, changes);
    return changes;
  }

  private void addMembership(ClusterWindow window, List<MemberPeriod> changes) {
    Map<String, String> now = new HashMap<>();
    for (MemberInfo member : window.membership().listed()) {
      if (!member.neverStarted()) {
        now.put(member.id(), member.displayName());
      }
    }
    // Without a member in common, this is another cluster.
    if (listed.keySet().stream().anyMatch(now::containsKey)) {
      addMissing(listed, now, State.LEFT, window.now(), changes);
      addMissing(now, listed, State.JOINED, window.now(), changes);
    }
    listed = now;
  }

  private static void addMissing(
      Map<String, String> all,
      Map<String, String> others,
      State state,
      Instant time,
      List<MemberPeriod> changes) {
    all.forEach((id, name) -> {
      if (!others.containsKey(id)) {
        changes.add(MemberPeriod.at(name, state, time));
      }
    });
  }

  private void addVersion(
      MemberWindow member, MetricsReading page, ClusterWindow window, List<MemberPeriod> changes) {
    EtcdVersion version = EtcdVersion.parse(page.serverVersion()).orElse(null);
    EtcdVersion before = version == null ? null : versions.put(member.id(), version);
    if (version != null && before != null && version.compareTo(before) > 0) {
      Instant start = Objects.requireNonNullElse(started(member, window), window.now());
      changes.add(MemberPeriod.at(member.name(), State.UPGRADED, start));
    }
  }

  private void addBoot(ClusterWindow window, List<MemberPeriod> changes) {
    Boot seen = boot;
    MemberWindow local = window.localMember().orElse(null);
    Instant start = seen == null || local == null ? null : started(local, window);
    if (seen == null
        || local == null
        || start == null
        || !window.membership().known()
        || !window.membership().unwatched().isEmpty()
        || window.members().stream().anyMatch(each -> each.metrics().isEmpty())) {
      return;
    }
    boot = null;
    Instant stopped = seen.stopped();
    changes.add(MemberPeriod.at(local.name(), State.BOOTED, start));
    if (stopped != null && stopped.isBefore(start)) {
      // A node that stops its sidecar in an orderly way does the same for etcd.
      changes.add(
          new MemberPeriod(local.name(), State.STOPPED, stopped, start, MemberPeriod.POLLED));
      long older =
          window.members().stream()
              .filter(each -> !each.learner())
              .map(each -> started(each, window))
              .filter(since -> since != null && since.isBefore(stopped))
              .count();
      if (Majority.reached(older, window.voters())) {
        changes.add(MemberPeriod.at(local.name(), State.SPARED, start));
      }
    }
  }

  /** Returns when a member's process started, by our clock, or null if that is unknown. */
  private static @Nullable Instant started(MemberWindow member, ClusterWindow window) {
    for (ReadResult<MetricsReading> result : member.metrics().reversed()) {
      MetricsReading page = result.answer();
      Long seconds = page == null ? null : page.serverSeconds();
      if (page != null && seconds != null && page.value(EtcdMetric.PROCESS_START) > 0) {
        long uptime = Math.max(0, seconds - (long) page.value(EtcdMetric.PROCESS_START));
        return window.instantAt(result.endNanos()).minusSeconds(uptime);
      }
    }
    return null;
  }
}
