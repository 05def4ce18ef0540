package io.etcdprobe.watch.engine;

import io.etcdprobe.core.availability.ClusterAvailability;
import io.etcdprobe.core.availability.MemberAvailability;
import io.etcdprobe.core.availability.StopHold;
import io.etcdprobe.core.watch.fact.Comeback;
import io.etcdprobe.core.watch.window.ClusterWindow;
import java.net.URI;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What a probe's latest readings say about a hold. The probe must have made a report. */
public record HoldFacts(ClusterProbe probe) {

  /** Returns whether a hold has ended, because its member is back or has left the cluster. */
  public boolean ended(StopHold hold) {
    return Comeback.ended(hold, window());
  }

  /**
   * Returns the state of a member that is about to stop, or null if it is unknown.
   *
   * @param defragments whether it will only be defragmented
   */
  public StopHold.@Nullable BeforeStop before(@Nullable String id, boolean defragments) {
    return members()
        .filter(member -> Objects.equals(member.id(), id))
        .findFirst()
        .map(member -> Comeback.before(window(), member, defragments))
        .orElse(null);
  }

  /** Returns the endpoints of the other members that keep up. */
  public List<URI> endpointsWithout(@Nullable String id) {
    return members()
        .filter(member -> member.keepsUp() && !Objects.equals(member.id(), id))
        .flatMap(
            member -> window().members().stream().filter(each -> each.id().equals(member.id())))
        .map(member -> URI.create(member.endpoint()))
        .toList();
  }

  private Stream<MemberAvailability> members() {
    ClusterAvailability all = probe.latest().availability();
    return all == null ? Stream.empty() : all.members().stream();
  }

  private ClusterWindow window() {
    return Objects.requireNonNull(probe.watch().readings()).window();
  }
}
