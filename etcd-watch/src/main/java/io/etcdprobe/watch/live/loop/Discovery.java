package io.etcdprobe.watch.live.loop;

import io.etcdprobe.core.common.text.OneLine;
import io.etcdprobe.core.finding.UnwatchedMember;
import io.etcdprobe.core.member.MemberInfo;
import io.etcdprobe.watch.client.access.ClientUrl;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Uses the cluster's member list to find members beyond the configured endpoints. A discovered
 * endpoint is watched until its member leaves or moves to another address. This class is not
 * thread-safe.
 */
final class Discovery {

  /** Limits the memory. etcd recommends at most seven members. */
  private static final int MAX_WATCHED = 12;

  /** The delay before retrying an address that led to the wrong member. */
  private static final long MISLED_NANOS = Duration.ofMinutes(10).toNanos();

  private final Set<URI> given;

  /**
   * Whether all configured endpoints use TLS, in which case discovered endpoints must use it too.
   */
  private final boolean encrypted;

  private final Map<URI, Long> misled = new HashMap<>();

  /**
   * Creates the discovery state for a cluster.
   *
   * @param given the configured endpoints, which are always watched
   */
  Discovery(Collection<URI> given) {
    this.given = Set.copyOf(given);
    this.encrypted = given.stream().allMatch(endpoint -> "https".equals(endpoint.getScheme()));
  }

  /**
   * Lists the endpoints to start and stop watching.
   *
   * @param join the endpoints to add, in member list order
   * @param leave the endpoints to remove, which never include a configured endpoint
   */
  record Changes(List<URI> join, List<URI> leave) {}

  /**
   * Temporarily excludes an endpoint from discovery. Call this if several different members respond
   * at the endpoint.
   *
   * @param now the monotonic time, in nanoseconds
   */
  void avoid(URI endpoint, long now) {
    misled.put(endpoint, now);
  }

  private static boolean shared(URI endpoint, List<MemberInfo> listed) {
    return listed.stream().filter(member -> serves(member, endpoint)).count() > 1;
  }

  /**
   * Compares the watched endpoints with the member list and returns the necessary changes.
   *
   * @param listed the member list, which must not be empty
   * @param watched the watched endpoints
   * @param ids the ID of the member at each endpoint, if known
   * @param now the monotonic time, in nanoseconds
   */
  Changes changes(List<MemberInfo> listed, Set<URI> watched, Map<URI, String> ids, long now) {
    misled.values().removeIf(since -> now - since >= MISLED_NANOS);
    Set<URI> stay = new LinkedHashSet<>(watched);
    List<URI> leave = new ArrayList<>();
    for (URI endpoint : watched) {
      if (!given.contains(endpoint) && leaves(endpoint, listed, ids)) {
        leave.add(endpoint);
        stay.remove(endpoint);
        if (listed.stream().anyMatch(member -> serves(member, endpoint))) {
          misled.put(endpoint, now);
        }
      }
    }
    Set<String> found = new LinkedHashSet<>();
    stay.stream().map(ids::get).filter(Objects::nonNull).forEach(found::add);
    List<URI> join = new ArrayList<>();
    for (MemberInfo member : listed) {
      if (stay.size() < MAX_WATCHED
          && !found.contains(member.id())
          && stay.stream().noneMatch(at -> serves(member, at) && !taken(at, member, listed, ids))) {
        Optional<URI> endpoint =
            endpoints(member)
                .filter(at -> !misled.containsKey(at) && !stay.contains(at))
                // Prefer a unique URL, because one that several members advertise may belong to a
                // load balancer. Then prefer the host at which its peers reach the member.
                .min(
                    Comparator.comparing((URI at) -> shared(at, listed))
                        .thenComparing(at -> !ClientUrl.of(at).atHostOf(member.peerUrls())));
        endpoint.ifPresent(stay::add);
        endpoint.ifPresent(join::add);
      }
    }
    return new Changes(join, leave);
  }

  /**
   * Returns the members that are in the member list but are not watched. Each result says why the
   * member is not watched.
   *
   * @param listed the member list
   * @param watched the watched endpoints
   * @param ids maps an endpoint to the ID of its member, if the ID is known
   * @param follows whether discovery is enabled
   */
  List<UnwatchedMember> unwatched(
      List<MemberInfo> listed, Set<URI> watched, Map<URI, String> ids, boolean follows) {
    List<UnwatchedMember> unwatched = new ArrayList<>();
    for (MemberInfo member : listed) {
      if (ids.containsValue(member.id())
          || watched.stream()
              .anyMatch(at -> serves(member, at) && !taken(at, member, listed, ids))) {
        continue;
      }
      if (member.neverStarted()) {
        unwatched.add(
            of(
                member,
                UnwatchedMember.Kind.NEVER_STARTED,
                "it was added and has never been started"));
      } else if (!follows) {
        unwatched.add(
            of(
                member,
                UnwatchedMember.Kind.NOT_GIVEN,
                "only the given endpoints are watched (--no-discover)"));
      } else if (watched.size() >= MAX_WATCHED) {
        unwatched.add(
            of(
                member,
                UnwatchedMember.Kind.NOT_GIVEN,
                "only " + MAX_WATCHED + " members are watched, unless --endpoints names more"));
      } else if (endpoints(member).findAny().isEmpty()) {
        unwatched.add(of(member, UnwatchedMember.Kind.NO_ADDRESS, reason(member)));
      } else if (endpoints(member)
          .allMatch(at -> misled.containsKey(at) || taken(at, member, listed, ids))) {
        unwatched.add(
            of(
                member,
                UnwatchedMember.Kind.MISLEADING_ADDRESS,
                "another member responds at "
                    + OneLine.of(String.join(", ", member.clientUrls()))));
      }
    }
    return unwatched;
  }

  private static UnwatchedMember of(MemberInfo member, UnwatchedMember.Kind kind, String reason) {
    return new UnwatchedMember(member.displayName(), member.id(), member.learner(), kind, reason);
  }

  private String reason(MemberInfo member) {
    if (member.clientUrls().isEmpty()) {
      return "it has no client URL (--advertise-client-urls)";
    }
    return member.clientUrls().stream()
        .map(url -> OneLine.of(url) + ": " + unusable(url))
        .collect(Collectors.joining("; "));
  }

  private boolean leaves(URI endpoint, List<MemberInfo> listed, Map<URI, String> ids) {
    String id = ids.getOrDefault(endpoint, "");
    if (id.isEmpty()) {
      return false;
    }
    for (MemberInfo member : listed) {
      if (member.id().equals(id)) {
        return !member.clientUrls().isEmpty() && !serves(member, endpoint);
      }
    }
    return listed.stream().noneMatch(member -> serves(member, endpoint));
  }

  /**
   * Returns whether the endpoint leads to another member of the cluster instead of {@code member}.
   * This happens when all members advertise the same URL, such as {@code http://localhost:2379}.
   */
  private static boolean taken(
      URI endpoint, MemberInfo member, List<MemberInfo> listed, Map<URI, String> ids) {
    String found = ids.getOrDefault(endpoint, member.id());
    return !found.equals(member.id())
        && listed.stream().anyMatch(other -> other.id().equals(found));
  }

  /** Returns whether the endpoint is one of the member's client URLs. */
  static boolean serves(MemberInfo member, URI endpoint) {
    String plain = plain(endpoint.toString());
    return member.clientUrls().stream().anyMatch(url -> plain(url).equals(plain));
  }

  /** Returns the member whose peer URL has the endpoint's host, if there is exactly one. */
  static Optional<MemberInfo> onHost(List<MemberInfo> members, URI endpoint) {
    ClientUrl url = ClientUrl.of(endpoint);
    List<MemberInfo> found =
        members.stream().filter(member -> url.atHostOf(member.peerUrls())).toList();
    return found.size() == 1 ? Optional.of(found.getFirst()) : Optional.empty();
  }

  private static String plain(String url) {
    return url.endsWith("/") ? url.substring(0, url.length() - 1) : url;
  }

  /** Returns the member's usable client URLs. */
  private Stream<URI> endpoints(MemberInfo member) {
    return member.clientUrls().stream().filter(url -> unusable(url) == null).map(URI::create);
  }

  /**
   * Returns the reason why a URL cannot be used, or null if the URL is usable. Unencrypted URLs are
   * rejected if the configured endpoints use TLS. Otherwise, a tampered member list could make the
   * probe send the password in clear text.
   */
  private @Nullable String unusable(String url) {
    String why = ClientUrl.unusable(url);
    return why == null && encrypted && !ClientUrl.of(url).secure()
        ? "it is not encrypted, but the given endpoints are. Add it to --endpoints, or advertise an"
            + " https URL (--advertise-client-urls)"
        : why;
  }
}
