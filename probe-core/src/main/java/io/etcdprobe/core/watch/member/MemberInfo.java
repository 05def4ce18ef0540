package io.etcdprobe.core.watch.member;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A member as the cluster lists it.
 *
 * @param id lower-case hexadecimal
 * @param name empty until it has started for the first time
 * @param clientUrls where clients reach it
 * @param peerUrls where other members reach it
 * @param learner whether it does not vote
 */
public record MemberInfo(
    String id, String name, List<String> clientUrls, List<String> peerUrls, boolean learner) {

  /** Takes copies of the lists. */
  public MemberInfo {
    clientUrls = List.copyOf(clientUrls);
    peerUrls = List.copyOf(peerUrls);
  }

  /** Whether it has never been started since it was added. */
  public boolean neverStarted() {
    return name.isEmpty() && clientUrls.isEmpty();
  }

  /** Returns its first peer URL with TLS; null if it has none. */
  public @Nullable String securePeerUrl() {
    return peerUrls.stream().filter(url -> url.startsWith("https://")).findFirst().orElse(null);
  }

  /** Its name. Without a name, the host and port of its peer URL, or its id. */
  public String displayName() {
    if (!name.isEmpty()) {
      return name;
    }
    return peerUrls.isEmpty() ? id : peerUrls.getFirst().replaceFirst("^[a-z]+://", "");
  }
}
