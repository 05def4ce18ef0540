package io.etcdprobe.logs.log;

import io.etcdprobe.core.common.text.OneLine;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** Compares the peer URLs that a member was started with to those in its member list. */
final class OwnAddress {

  private List<String> advertised = List.of();
  private List<String> listening = List.of();
  private List<String> listed = List.of();

  /** Records the flags of a new process, which logs its member list again. */
  void started(List<String> advertisedUrls, List<String> listenUrls) {
    advertised = advertisedUrls;
    listening = listenUrls;
    listed = List.of();
  }

  /** Records the member's own entry in the member list. */
  void listed(List<String> urls) {
    listed = urls;
  }

  /**
   * Describes the difference if the member has moved from one IP address to another. etcd ignores
   * the advertised URL after its first start, so it must not listen at the listed one either.
   */
  Optional<String> mismatch() {
    boolean moved =
        !listed.isEmpty()
            && !advertised.isEmpty()
            && listed.stream().allMatch(url -> url.matches("https?://([0-9.]+|\\[.*]):\\d+"))
            && listening.containsAll(advertised)
            && Collections.disjoint(listed, listening)
            && listening.stream().noneMatch(url -> url.matches(".*//(0\\.0\\.0\\.0|\\[::])?:.*"));
    return moved
        ? Optional.of(
            "listens at %s, but the member list has %s"
                .formatted(OneLine.brief(advertised.getFirst()), OneLine.brief(listed.getFirst())))
        : Optional.empty();
  }
}
