package io.etcdprobe.core.availability;

import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.member.Alarm;
import io.etcdprobe.core.member.ApiServer;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The state of a cluster, as needed to decide whether a member can be stopped.
 *
 * @param listError the reason why the member list could not be read; null if it was read. Without
 *     the list, the cluster may have more members than are shown
 * @param members the members, in the order of the cluster's member list
 * @param alarmsSeen whether the alarms could be read
 * @param alarms the active alarms
 * @param version the cluster version, which is the minor version that the members agreed on, such
 *     as 3.5; null if unknown
 * @param comparing whether a hash comparison of the members' data is in progress
 * @param hold the result of reading the hold key in etcd. With this key, can-stop --hold reserves
 *     the exclusive permission to stop one member. The result is present only if a can-stop command
 *     has just requested it; otherwise null
 * @param kubernetes the state of the API servers; null if the cluster has no Kubernetes data, or if
 *     etcd-probe may not read the API servers' keys
 * @param doubt why any voter may have delays that were not seen or attributed; null if none may
 * @param watched for how long the members' delays have been watched; null if unknown
 */
public record ClusterAvailability(
    @Nullable String listError,
    List<MemberAvailability> members,
    boolean alarmsSeen,
    List<Alarm> alarms,
    @Nullable String version,
    boolean comparing,
    @Nullable HoldReading hold,
    @Nullable KubernetesState kubernetes,
    @Nullable String doubt,
    @Nullable Duration watched) {

  /**
   * The Kubernetes API servers that use the cluster. Each API server shows that it is alive by
   * renewing its own key in etcd.
   *
   * @param time when etcd-probe sent the last successful request for these keys, in UTC; null if no
   *     request has succeeded
   * @param error the reason why the latest request failed; null if it did not fail
   * @param apiServers the API servers that have a key. An API server whose key has disappeared
   *     stays in the list if it is on a member's node
   * @param started maps a member ID to the start time of the member's process, in UTC. Members
   *     whose metrics are unavailable are omitted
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
   * The result of reading the hold key in etcd. With this key, can-stop --hold reserves the
   * exclusive permission to stop one member.
   *
   * @param time when the read was requested, in UTC
   * @param held the active hold; null if there is none or the read failed
   * @param error the reason why the read failed; null if it succeeded
   */
  public record HoldReading(Instant time, @Nullable StopHold held, @Nullable String error) {}

  /** Copies the lists. */
  public ClusterAvailability {
    members = List.copyOf(members);
    alarms = List.copyOf(alarms);
  }

  /** Returns a copy in which the member with the given ID has the given free space. */
  public ClusterAvailability with(String id, FreeSpace free) {
    return withMembers(
        members.stream()
            .map(each -> id.equals(each.id()) ? each.with(each.impairment(), free) : each)
            .toList());
  }

  /** Returns a copy in which the findings of other sources, such as sidecars, count too. */
  public ClusterAvailability with(
      Function<String, Optional<MemberAvailability.Impairment>> byName) {
    return withMembers(
        members.stream()
            .map(each ->
                byName
                    .apply(each.name())
                    .filter(found -> found.severe() && each.keepsUp())
                    .map(found -> each.with(found, each.freeSpace()))
                    .orElse(each))
            .toList());
  }

  private ClusterAvailability withMembers(List<MemberAvailability> all) {
    return new ClusterAvailability(
        listError, all, alarmsSeen, alarms, version, comparing, hold, kubernetes, doubt, watched);
  }

  /** Returns the voting members, including those that are not serving. */
  public List<MemberAvailability> voters() {
    return members.stream().filter(member -> !member.learner()).toList();
  }

  /**
   * Returns whether any member's name is still unknown. This happens in two cases. A member that
   * has never started has no name, so its address is used instead. And before the member list has
   * been read, a member's address or ID is used as its name.
   */
  public boolean hasUnnamed() {
    return members.stream()
        .anyMatch(member ->
            member.name().equals(member.id())
                || member.urls().stream()
                    .anyMatch(url -> address(url).equals(address(member.name()))));
  }

  /**
   * Returns the members that match a name, ID or URL. There is usually one match, but etcd allows
   * several members to have the same name.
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

  /** Returns the host and port of a URL. */
  private static String address(String url) {
    return url.toLowerCase(Locale.ROOT).replaceFirst("^[a-z]+://", "").replaceFirst("/$", "");
  }

  /** Returns a step that runs etcdctl against a member that serves requests. */
  public Step etcdctl(String text, String arguments) {
    return members.stream()
        .filter(MemberAvailability::serves)
        .findFirst()
        .orElse(members.getFirst())
        .etcdctl(text, arguments);
  }

  /** Returns whether keepalive messages prove that all followers can reach each other. */
  public boolean linksProven() {
    return members.size() <= 2
        || members.stream()
            .allMatch(member ->
                member.leader()
                    || (member.links() != null && member.links().atLeast() >= members.size() - 1));
  }

  /** Returns whether the links between followers are being counted, but are not yet proven. */
  public boolean countingLinks() {
    return !linksProven() && members.stream().allMatch(member -> member.links() != null);
  }
}
