package io.etcdprobe.core.member;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An entry in the cluster's member list.
 *
 * @param id the member's ID, in lower-case hexadecimal
 * @param name the member's name; empty until it has started for the first time
 * @param clientUrls the URLs that clients connect to
 * @param peerUrls the URLs that other members connect to
 * @param learner whether the member is a learner, which does not vote
 */
public record MemberInfo(
    String id, String name, List<String> clientUrls, List<String> peerUrls, boolean learner) {

  public MemberInfo {
    clientUrls = List.copyOf(clientUrls);
    peerUrls = List.copyOf(peerUrls);
  }

  /** Returns whether the member was added but has never started. */
  public boolean neverStarted() {
    return name.isEmpty() && clientUrls.isEmpty();
  }

  /** Returns whether the member has one of these peer URLs. */
  public boolean hasPeerUrl(List<String> urls) {
    return urls.stream().anyMatch(peerUrls::contains);
  }

  /** Returns the member's first peer URL that uses TLS, or null if there is none. */
  public @Nullable String securePeerUrl() {
    return peerUrls.stream().filter(url -> url.startsWith("https://")).findFirst().orElse(null);
  }

  /**
   * Returns the member's name. Falls back to the host and port of its peer URL, and then to its ID.
   */
  public String displayName() {
    if (!name.isEmpty()) {
      return name;
    }
    return peerUrls.isEmpty() ? id : peerUrls.getFirst().replaceFirst("^[a-z]+://", "");
  }
}
