package io.etcdprobe.core.canstop;

import io.etcdprobe.core.watch.member.Alarm;
import io.etcdprobe.core.watch.member.ApiServer;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What matters about a cluster if one of its members is to be stopped.
 *
 * @param listError why the cluster's member list could not be read; null if it was read. Without it
 *     there may be more members
 * @param members in the order of the cluster's list
 * @param alarmsSeen whether a raised alarm would be seen
 * @param alarms that are raised
 * @param version the minor version that the members have agreed on, such as 3.5; null if unknown
 * @param comparing whether the members' data is being compared by hash
 * @param hold the latest read of the hold; null unless a can-stop command has just asked
 * @param kubernetes its API servers; null if it has no Kubernetes data, or their keys may not be
 *     read
 */
public record ClusterAvailability(
    @Nullable String listError,
    List<MemberAvailability> members,
    boolean alarmsSeen,
    List<Alarm> alarms,
    @Nullable String version,
    boolean comparing,
    @Nullable HoldReading hold,
    @Nullable KubernetesState kubernetes) {

  /**
   * The Kubernetes API servers that use the cluster.
   *
   * @param time when the latest successful read of their keys was requested, UTC; null if there was
   *     none
   * @param error why the latest read failed; null if it did not
   * @param apiServers those that have a key, and those on a member's node that had one
   * @param started when each member's process started, UTC, by member ID; absent without its
   *     metrics
   */
  public record KubernetesState(
      @Nullable Instant time,
      @Nullable String error,
      List<ApiServer> apiServers,
      Map<String, Instant> started) {

    /** Copies the collections. */
    public KubernetesState {
      apiServers = List.copyOf(apiServers);
      started = Map.copyOf(started);
    }
  }

  /**
   * One read of the key behind can-stop --hold.
   *
   * @param time when it was requested, UTC
   * @param held the hold in force; null if there is none or the read failed
   * @param error why the read failed; null if it did not
   */
  public record HoldReading(Instant time, @Nullable StopHold held, @Nullable String error) {}

  /** Takes copies of the lists. */
  public ClusterAvailability {
    members = List.copyOf(members);
    alarms = List.copyOf(alarms);
  }

  /** Returns the same cluster with the free space of the member that has this identifier. */
  public ClusterAvailability with(String id, FreeSpace free) {
    List<MemberAvailability> all =
        members.stream().map(each -> id.equals(each.id()) ? each.with(free) : each).toList();
    return new ClusterAvailability(
        listError, all, alarmsSeen, alarms, version, comparing, hold, kubernetes);
  }

  /** The members that vote, also those that do not serve. */
  List<MemberAvailability> voters() {
    return members.stream().filter(member -> !member.learner()).toList();
  }

  /**
   * Whether the name of a member is not known yet. A member has none until it has started for the
   * first time, and is then called by its address. While the cluster's list has not been read, a
   * member is called by its address or identifier.
   */
  public boolean hasUnnamed() {
    return members.stream()
        .anyMatch(member ->
            member.name().equals(member.id())
                || member.urls().stream()
                    .anyMatch(url -> address(url).equals(address(member.name()))));
  }

  /**
   * The members that a user may mean: those with this name, identifier or URL. Usually there is
   * one; etcd allows several with the same name.
   */
  public List<MemberAvailability> find(String text) {
    List<MemberAvailability> named =
        members.stream().filter(member -> member.name().equals(text)).toList();
    if (!named.isEmpty()) {
      return named;
    }
    String id = text.toLowerCase(Locale.ROOT).replaceFirst("^(0x)?0*", "");
    String address = address(text);
    return members.stream()
        .filter(member ->
            id.equals(member.id())
                || member.urls().stream().anyMatch(url -> address(url).equals(address)))
        .toList();
  }

  /** Host and port of a URL. */
  private static String address(String url) {
    return url.toLowerCase(Locale.ROOT).replaceFirst("^[a-z]+://", "").replaceFirst("/$", "");
  }

  /** Returns {@link MemberAvailability#etcdctl} for a member that serves, if there is one. */
  String etcdctl(String arguments) {
    return members.stream()
        .filter(MemberAvailability::serves)
        .findFirst()
        .orElse(members.getFirst())
        .etcdctl(arguments);
  }
}
