package io.etcdprobe.core.preflight;

import io.etcdprobe.core.common.json.Tool;
import io.etcdprobe.core.common.timing.ElectionTiming;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/**
 * Checks each pair of members and builds the report. Use from one thread.
 *
 * @param timing the cluster's times
 * @param limits the limits of a path
 * @param waivers checks that do not count
 */
public record Preflight(ElectionTiming timing, PathLimits limits, List<IgnoredCheck> waivers) {

  /**
   * Checks one member's records of another.
   *
   * @param records one for each address of the other, from one schedule
   */
  public List<PairReport> judge(String from, String to, List<PathRecord> records) {
    PathJudge judge = new PathJudge(limits, timing);
    List<PairReport> reports = new ArrayList<>();
    for (PathRecord one : records) {
      PathMeasurement path = PathMeasurement.of(one, from, to, timing);
      reports.add(
          new PairReport(
              path,
              reports.size(),
              judge.judge(path).stream().map(check -> waived(check, path)).toList(),
              reports.isEmpty() ? null : PairedDifference.of(records.getFirst().udp(), one.udp())));
    }
    return List.copyOf(reports);
  }

  private PathCheck waived(PathCheck check, PathMeasurement path) {
    PathCheck result = check;
    for (IgnoredCheck waiver : waivers) {
      result = waiver.apply(result, path);
    }
    return result;
  }

  /**
   * Makes the report.
   *
   * @param members names of the members, in the order in which they were given
   * @param planned how many ordered pairs were to be probed
   * @param disks the timing that the nodes' disks need, as far as known
   */
  public PreflightReport report(
      String toolVersion,
      Instant start,
      List<String> members,
      List<PairReport> pairs,
      int planned,
      List<PathTimingAdvice.DiskNeed> disks) {
    long probed =
        pairs.stream()
            .map(pair -> List.of(pair.path().from(), pair.path().to()))
            .distinct()
            .count();
    boolean complete = probed == planned;
    return new PreflightReport(
        Tool.version(toolVersion),
        start,
        PreflightReport.status(pairs, complete),
        complete,
        timing,
        members,
        pairs.stream().map(PathResult::of).toList(),
        PathTimingAdvice.of(
            pairs.stream().filter(pair -> pair.index() == 0).map(PairReport::path).toList(),
            disks,
            timing));
  }
}
