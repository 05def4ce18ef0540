package io.etcdprobe.core.watch.history;

import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.member.MemberInfo;
import io.etcdprobe.core.watch.window.ClusterWindow;
import io.etcdprobe.core.watch.window.MemberWindow;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * What a sidecar must know to exchange views (decision 0096). Only a running member can tell it, so
 * the sidecar saves it.
 *
 * @param clusterId the cluster ID in lowercase hexadecimal
 * @param memberId the ID of this node's member; empty if it is unknown
 * @param endpoint the client URL at which that member is polled; empty if it is unknown
 * @param members the member list
 */
public record Roster(String clusterId, String memberId, String endpoint, List<MemberInfo> members) {

  private static final Pattern ID = Pattern.compile("[0-9a-f]{1,16}");

  /** Rejects a missing part, and copies the list. */
  public Roster {
    Objects.requireNonNull(clusterId);
    Objects.requireNonNull(memberId);
    Objects.requireNonNull(endpoint);
    members = List.copyOf(members);
    members.forEach(each -> Objects.requireNonNull(each.id()));
    members.forEach(each -> Objects.requireNonNull(each.name()));
  }

  /** Returns what an evaluation has found, or empty if no member has named its cluster. */
  public static Optional<Roster> of(ClusterWindow window, WatchReport report) {
    Optional<MemberWindow> local = window.localMember();
    return report.cluster().id().isEmpty()
        ? Optional.empty()
        : Optional.of(
            new Roster(
                report.cluster().id(),
                local.map(MemberWindow::id).orElse(""),
                local.map(MemberWindow::endpoint).orElse(""),
                members(window)));
  }

  /** Without the permission to list the members, only the watched ones are known. */
  private static List<MemberInfo> members(ClusterWindow window) {
    return window.membership().listed().isEmpty()
        ? window.members().stream()
            .filter(each -> !each.id().isEmpty())
            .map(each ->
                new MemberInfo(each.id(), each.name(), List.of(each.endpoint()), List.of(), false))
            .toList()
        : window.membership().listed();
  }

  /** Returns the entry of this node's member, or empty if the list lacks it. */
  public Optional<MemberInfo> own() {
    return members.stream().filter(each -> each.id().equals(memberId)).findFirst();
  }

  /** Returns whether all IDs are well formed, and the list has this node's member and a peer. */
  public boolean usable() {
    return own().isPresent()
        && members.size() > 1
        && ID.matcher(clusterId).matches()
        && members.stream().allMatch(each -> ID.matcher(each.id()).matches());
  }
}
