package io.etcdprobe.core.canstop;

import io.etcdprobe.core.common.text.ShellWord;
import io.etcdprobe.core.finding.EtcdctlTls;
import io.etcdprobe.core.watch.member.PeerCertificate;
import io.etcdprobe.core.watch.member.V2Store;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * What matters about a member if one is to be stopped.
 *
 * @param name its etcd name; its address if it has none
 * @param id lower-case hexadecimal; null if unknown
 * @param urls where clients and peers reach it
 * @param learner whether it does not vote
 * @param leader whether it leads
 * @param service whether it takes part in the cluster's work
 * @param impairment what slows it down; null if nothing is known
 * @param links its links to the other members; null if unknown
 * @param differsFrom the IDs of the members whose data is proven to differ from its data
 * @param quotaTooSmall whether its database is nearly at its quota, or other members have a larger
 *     quota
 * @param peerTls whether its peer URL is https
 * @param certificate the certificate at its peer URL; null if there is none or it was not read
 * @param certificateError why the certificate could not be read; null if that did not fail
 * @param v2Store what its v2 API shows; null if unknown
 * @param version of its etcd; null if unknown
 * @param storageVersion of its data, from etcd 3.6 on; null if unknown
 * @param dbInUseBytes bytes of its database in use, which a defragmentation writes anew; null if
 *     unknown
 * @param freeSpace on the volumes of its database and WAL; null elsewhere than on its machine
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
    @Nullable String version,
    @Nullable String storageVersion,
    @Nullable Long dbInUseBytes,
    @Nullable FreeSpace freeSpace) {

  /**
   * Whether a member takes part in the cluster's work.
   *
   * @param state what the readings show
   * @param since when the oldest reading that proves that it serves was requested, UTC; null unless
   *     it serves
   * @param error why it could not be checked; null for other states
   */
  public record Service(ServingState state, @Nullable Instant since, @Nullable String error) {}

  /**
   * What slows a member down.
   *
   * @param text a phrase, such as disk slow
   * @param severe whether writes would fail if they depended on the member
   */
  public record Impairment(String text, boolean severe) {}

  /**
   * A member's links to the other members.
   *
   * @param atLeast the number of peers that it certainly hears from
   * @param atMost the number of peers that it can hear from
   * @param down the IDs of the peers that it is known not to hear from
   * @param since when the oldest reading behind the two numbers was requested, UTC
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

  /** Returns the same member with free space that was read on its machine. */
  public MemberAvailability with(FreeSpace free) {
    return new MemberAvailability(
        name,
        id,
        urls,
        learner,
        leader,
        service,
        impairment,
        links,
        differsFrom,
        quotaTooSmall,
        peerTls,
        certificate,
        certificateError,
        v2Store,
        version,
        storageVersion,
        dbInUseBytes,
        free);
  }

  /** Returns whether it takes part in the cluster's work. */
  boolean serves() {
    return service.state() == ServingState.SERVING;
  }

  /** Returns the end of a sentence of advice: a colon and an etcdctl command for this member. */
  String etcdctl(String arguments) {
    return urls.isEmpty()
        ? ": `etcdctl " + arguments + "`"
        : "%s: `etcdctl --endpoints %s %s`"
            .formatted(
                urls.getFirst().startsWith("https") ? EtcdctlTls.REMINDER : "",
                ShellWord.of(urls.getFirst()),
                arguments);
  }

  /** Returns whether it votes and serves. */
  boolean votes() {
    return !learner && serves();
  }

  /** Returns whether it votes, serves, and is fast enough for writes to depend on it. */
  boolean keepsUp() {
    return votes() && (impairment == null || !impairment.severe());
  }

  /** Returns the sorted names of members, separated by commas. */
  static String names(List<MemberAvailability> members) {
    return members.stream()
        .map(MemberAvailability::name)
        .sorted()
        .collect(Collectors.joining(", "));
  }
}
