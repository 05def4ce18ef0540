package io.etcdprobe.core.watch.rule.network;

import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.watch.fact.Facts;
import io.etcdprobe.core.watch.fact.PathState;
import io.etcdprobe.core.watch.rule.Rule;
import io.etcdprobe.core.watch.rule.Suspicion;
import io.etcdprobe.core.watch.window.ClusterWindow;
import io.etcdprobe.core.watch.window.MemberWindow;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the smallest explanation for all bad links: one node's network, one link, or all links
 * (decision 0082).
 *
 * <p>Each link is judged by the best source that knows it: the kernel, then the test requests, and
 * then etcd's own averages. Of a bad link's two ends, one without a good link is at fault, and
 * otherwise the one with more bad links. If that does not decide it, the finding names the
 * follower, whose clients suffer, so that both ends report the same.
 */
public final class LinkRule implements Rule {
  @Override
  public List<Suspicion> suspect(Facts facts) {
    List<Link> links =
        Stream.of(KernelLink.all(facts), RequestLink.all(facts), ReportedLink.all(facts))
            .<Link>flatMap(List::stream)
            .toList();
    List<Link> left =
        new ArrayList<>(
            links.stream().filter(each -> each.faulty() && decides(each, links)).toList());
    List<Suspicion> found = new ArrayList<>();
    while (!left.isEmpty()) {
      Link bad = left.removeFirst();
      Blame blame = blame(bad, links, facts.window());
      Suspicion fault = bad.describe(blame);
      found.add(fault);
      // A note must not stand for a worse fault that another source sees.
      left.removeIf(each ->
          explains(blame, bad, each)
              && (fault.severity() != Severity.INFO
                  || each.describe(blame).severity() == Severity.INFO));
    }
    FollowerLinks.missing(facts).ifPresent(found::add);
    return found;
  }

  /** Returns whether no better source has a result for the same link. */
  private static boolean decides(Link link, List<Link> links) {
    return between(link.ends(), links)
        .takeWhile(each -> each.getClass() != link.getClass())
        .noneMatch(each -> each.faulty() || each.healthy());
  }

  private static Stream<Link> between(List<String> ends, List<Link> links) {
    return links.stream().filter(each -> each.ends().containsAll(ends));
  }

  private static Blame blame(Link bad, List<Link> links, ClusterWindow cluster) {
    List<String> members =
        Stream.concat(
                cluster.members().stream().map(MemberWindow::name),
                links.stream().flatMap(each -> each.ends().stream()))
            .distinct()
            .sorted()
            .toList();
    List<Blame> all = members.stream().map(each -> explanation(each, members, bad, links)).toList();
    if (members.size() > 2
        && all.stream().allMatch(each -> each.same().size() == members.size() - 1)) {
      return new Blame(Finding.CLUSTER, members, List.of());
    }
    boolean local =
        bad instanceof KernelLink measured
            && (members.size() > 2 || measured.is(PathState.Fault.CUT));
    String leader = cluster.leaderName();
    return all.stream()
        .filter(each -> bad.ends().contains(each.member()))
        .max(
            Comparator.comparing((Blame each) -> bad.locates(each.member()))
                .thenComparing(each -> !each.cleared())
                .thenComparingInt(each -> each.same().size())
                // We would see a fault of this node on its other links, but the peer's are hidden.
                .thenComparing(
                    each -> local && !each.cleared() && each.member().equals(bad.ends().getLast()))
                .thenComparing(each -> !each.member().equals(leader)))
        .orElseThrow();
  }

  private static Blame explanation(
      String member, List<String> members, Link bad, List<Link> links) {
    Map<Link.Match, List<String>> peers =
        members.stream()
            .filter(peer -> !peer.equals(member))
            .collect(Collectors.groupingBy(peer -> match(List.of(member, peer), bad, links)));
    return new Blame(
        member,
        peers.getOrDefault(Link.Match.SAME, List.of()),
        peers.getOrDefault(Link.Match.CLEAR, List.of()));
  }

  private static Link.Match match(List<String> ends, Link bad, List<Link> links) {
    return bad.ends().containsAll(ends)
        ? Link.Match.SAME
        : between(ends, links)
            .map(each -> each.compare(bad))
            .filter(each -> each != Link.Match.UNKNOWN)
            .findFirst()
            .orElse(Link.Match.UNKNOWN);
  }

  private static boolean explains(Blame blame, Link bad, Link other) {
    return (blame.member().equals(Finding.CLUSTER) || other.ends().contains(blame.member()))
        && other.compare(bad) == Link.Match.SAME;
  }
}
