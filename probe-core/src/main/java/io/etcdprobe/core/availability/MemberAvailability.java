package io.etcdprobe.core.availability;

import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.member.PeerCertificate;
import io.etcdprobe.core.member.V2Store;
import io.etcdprobe.core.member.VersionedOptions;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The state of one member, as needed to decide whether a member can be stopped.
 *
 * @param name the member's etcd name, or its address if it has no name
 * @param id the member ID in lowercase hexadecimal; null if unknown
 * @param urls the member's client and peer URLs
 * @param learner whether the member is a learner, which does not vote
 * @param leader whether the member is the leader
 * @param service whether the member is serving as part of the cluster
 * @param impairment the problem that slows the member down; null if none is known
 * @param links the member's network links to the other members; null if unknown
 * @param differsFrom the IDs of the members that are proven to hold different data than this member
 * @param quotaTooSmall whether the member's database is nearly at its quota, or other members have
 *     a larger quota
 * @param peerTls whether the member's peer URL uses https
 * @param certificate the certificate served at the peer URL; null if there is none or it was not
 *     read
 * @param certificateError the reason why the certificate could not be read; null if no read failed
 * @param v2Store the state of the v2 store according to the member's v2 API; null if unknown
 * @param options the member's options that not all etcd versions have; null unless a can-stop
 *     command has just requested them
 * @param version the member's etcd version; null if unknown
 * @param storageVersion the version of the member's data format, reported since etcd 3.6; null if
 *     unknown
 * @param dbInUseBytes database bytes in use, which a defragmentation has to copy; null if unknown
 * @param freeSpace free space on the database and WAL volumes. It is known only if etcd-probe runs
 *     on the member's machine; otherwise null
 */
public record MemberAvailability(
    String name,
    @Nullable String id,
    List<String> urls,
    boolean learner,
    boolean leader,
    Service service,
    @Nullable Impairment impairment,
    @Nullable Links links,
    List<String> differsFrom,
    boolean quotaTooSmall,
    boolean peerTls,
    @Nullable PeerCertificate certificate,
    @Nullable String certificateError,
    @Nullable V2Store v2Store,
    @Nullable VersionedOptions options,
    @Nullable String version,
    @Nullable String storageVersion,
    @Nullable Long dbInUseBytes,
    @Nullable FreeSpace freeSpace) {

  /**
   * Whether a member is serving as part of the cluster.
   *
   * @param state the member's state according to the data that etcd-probe collected
   * @param since when etcd-probe requested the data that proves that the member is serving, in UTC;
   *     null if it is not serving. If there were several requests, this is the time of the oldest
   * @param error the reason why the member could not be checked; null in other states
   */
  public record Service(ServingState state, @Nullable Instant since, @Nullable String error) {}

  /**
   * A problem that slows a member down.
   *
   * @param text a short description, such as "disk slow"
   * @param severe whether writes would fail if they depended on the member
   */
  public record Impairment(String text, boolean severe) {}

  /**
   * A member's network links to the other members. The exact number of working links may be
   * unknown, so it is given as a range.
   *
   * @param atLeast the minimum number of peers that the member receives messages from
   * @param atMost the maximum number of peers that the member receives messages from
   * @param down the IDs of the peers whose link to the member is known to be down
   * @param since when etcd-probe requested the data for {@code atLeast} and {@code atMost}, in UTC.
   *     If there were several requests, this is the time of the oldest
   */
  public record Links(int atLeast, int atMost, List<String> down, Instant since) {

    /** Copies the list. */
    public Links {
      down = List.copyOf(down);
    }
  }

  /** Copies the lists. */
  public MemberAvailability {
    urls = List.copyOf(urls);
    differsFrom = List.copyOf(differsFrom);
  }

  /** Returns a copy with this impairment and free space. */
  public MemberAvailability with(@Nullable Impairment slowdown, @Nullable FreeSpace free) {
    return new MemberAvailability(
        name,
        id,
        urls,
        learner,
        leader,
        service,
        slowdown,
        links,
        differsFrom,
        quotaTooSmall,
        peerTls,
        certificate,
        certificateError,
        v2Store,
        options,
        version,
        storageVersion,
        dbInUseBytes,
        free);
  }

  /** Returns whether the member is serving as part of the cluster. */
  public boolean serves() {
    return service.state() == ServingState.SERVING;
  }

  /** Returns whether the member runs and has a leader, but is late. */
  public boolean lags() {
    return service.state() == ServingState.BEHIND || service.state() == ServingState.SLOW;
  }

  /** Returns whether the member is known not to serve. */
  public boolean out() {
    return !serves() && service.state() != ServingState.UNKNOWN;
  }

  /** Returns whether writes would fail if they depended on the member. */
  public boolean severelySlow() {
    return impairment != null && impairment.severe();
  }

  /** Returns whether the member's link to another one is known to be down. */
  public boolean cannotReach(MemberAvailability other) {
    return links != null && other.id != null && links.down().contains(other.id);
  }

  /** Returns a step that runs etcdctl against this member. */
  public Step etcdctl(String text, String arguments) {
    return urls.isEmpty()
        ? Step.etcdctl(text, arguments)
        : Step.etcdctl(text, urls.getFirst(), arguments);
  }

  /** Returns whether the member is a voter and is serving. */
  public boolean votes() {
    return !learner && serves();
  }

  /**
   * Returns whether the member is a serving voter without a severe slowdown. Only such a member is
   * fast enough to help commit writes.
   */
  public boolean keepsUp() {
    return votes() && !severelySlow();
  }

  /** Returns the sorted names of members, separated by commas. */
  public static String names(List<MemberAvailability> members) {
    return members.stream()
        .map(MemberAvailability::name)
        .sorted()
        .collect(Collectors.joining(", "));
  }
}
