package io.etcdprobe.core.preflight;

import io.etcdprobe.core.common.json.Tool;
import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.common.timing.ElectionTiming;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The result of a preflight.
 *
 * @param tool what made the result
 * @param start when it began, UTC
 * @param status the worst status of the pairs that count: those to the first address of each
 *     member, which etcd will use. If one of them was not measured, it is unknown or critical
 * @param complete whether all pairs were probed
 * @param timing the timing behind the limits
 * @param members names of the members, in the order in which they were given
 * @param pairs one for each ordered pair of members and address of the second one
 * @param advice the timing that paths and disks need
 */
public record PreflightReport(
    Tool tool,
    Instant start,
    Status status,
    boolean complete,
    ElectionTiming timing,
    List<String> members,
    List<PathResult> pairs,
    PathTimingAdvice advice) {

  /** Copies the lists. */
  public PreflightReport {
    members = List.copyOf(members);
    pairs = List.copyOf(pairs);
  }

  /** The pairs that count. */
  public List<PathResult> deciding() {
    return pairs.stream().filter(pair -> pair.ends().index() == 0).toList();
  }

  static Status status(List<PairReport> pairs, boolean complete) {
    List<PairReport> deciding = pairs.stream().filter(pair -> pair.index() == 0).toList();
    boolean all = complete && deciding.stream().allMatch(pair -> pair.path().measured());
    Status worst = deciding.stream().map(PairReport::status).reduce(Status.OK, Status::worse);
    return all || worst == Status.CRITICAL ? worst : Status.UNKNOWN;
  }

  /** The ports at which each member was called, with commas between them; empty if none was. */
  public String ports() {
    return pairs.isEmpty()
        ? ""
        : pairs.getFirst().attempt().ports().stream()
            .map(port -> Integer.toString(port.port()))
            .collect(Collectors.joining(","));
  }

  /** The addresses at which a member was probed, with slashes between them; empty if it was not. */
  public String addresses(String member) {
    String prober =
        pairs.stream()
            .filter(pair -> pair.ends().to().equals(member))
            .map(each -> each.ends().from())
            .findFirst()
            .orElse("");
    return pairs.stream()
        .filter(pair -> pair.ends().to().equals(member) && pair.ends().from().equals(prober))
        .map(each -> each.ends().address())
        .distinct()
        .collect(Collectors.joining("/"));
  }

  /** The members that probed each other; all of them if it was stopped before. */
  public List<List<String>> meshes() {
    MeshGroups meshes = new MeshGroups(members);
    pairs.forEach(pair -> meshes.pair(pair.ends().from(), pair.ends().to()));
    return complete ? meshes.all() : List.of(members);
  }
}
