package io.etcdprobe.watch.explain.local;

import io.etcdprobe.core.common.timing.ElectionTiming;
import io.etcdprobe.core.explain.Explanation;
import io.etcdprobe.core.explain.MemberLog;
import io.etcdprobe.core.explain.evidence.MemberCoverage;
import io.etcdprobe.core.explain.evidence.SourceFacts;
import io.etcdprobe.watch.discovery.LogSource;
import io.etcdprobe.watch.explain.log.HistoryReader;
import java.time.Duration;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Gives the end of the local member's log to the rules of {@code explain}. That part of a log often
 * names members only by their IDs, so the names come from the running cluster.
 *
 * @param id the local member's ID; empty if unknown
 * @param names the names of the members, by ID
 * @param timing the local member's timing; null if unknown
 * @param scrubbed whether to remove keys and credentials first, so that the result quotes none
 */
public record LocalLog(
    LogSource source,
    String id,
    Map<String, String> names,
    @Nullable ElectionTiming timing,
    boolean scrubbed) {

  /**
   * Reads the log. A log that is missing, unreadable or hangs causes no exception.
   *
   * @param zone the time zone of lines that state none
   * @param limit how long to wait for the log
   */
  public MemberLog read(ZoneId zone, Duration limit) throws InterruptedException {
    return explain(LogTail.read(source, limit), zone);
  }

  /** Reads only the lines of the last process, to find out why it exited. See {@link #read}. */
  public MemberLog readLastProcess(ZoneId zone, Duration limit) throws InterruptedException {
    LogTail tail = LogTail.read(source, limit);
    tail.keepLastProcess();
    return explain(tail, zone);
  }

  private MemberLog explain(LogTail tail, ZoneId zone) {
    String member = names.getOrDefault(id, "");
    if (tail.isEmpty()) {
      return new MemberLog(member, null, tail.problem(), "");
    }
    HistoryReader reader =
        new HistoryReader(new HistoryReader.Given(zone, Long.MIN_VALUE, Long.MAX_VALUE, timing));
    if (scrubbed) {
      tail.scrub();
    }
    tail.feed(reader);
    reader.identify(id, names);
    Explanation explanation = reader.explain("");
    if (explanation.sources().stream().noneMatch(SourceFacts::useful)) {
      return new MemberLog(member, null, source.name() + " has no lines of etcd", tail.lastLine());
    }
    List<String> writers =
        explanation.members().stream().map(MemberCoverage::id).filter(Objects::nonNull).toList();
    if (!id.isEmpty() && !writers.isEmpty() && !writers.contains(id)) {
      return new MemberLog(member, null, source.name() + " is the log of another member", "");
    }
    return new MemberLog(member, explanation, tail.problem(), tail.lastLine());
  }
}
