package io.etcdprobe.logs.local;

import io.etcdprobe.core.common.timing.ElectionTiming;
import io.etcdprobe.core.incident.Explanation;
import io.etcdprobe.core.incident.MemberLog;
import io.etcdprobe.core.incident.evidence.MemberCoverage;
import io.etcdprobe.core.incident.evidence.SourceFacts;
import io.etcdprobe.core.watch.pod.PodState;
import io.etcdprobe.logs.log.EvidenceReader;
import io.etcdprobe.logs.log.UnsupportedInputException;
import io.etcdprobe.watch.discovery.LogSource;
import io.etcdprobe.watch.trace.Inputs;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Gives the end of the local member's log to the rules of {@code explain}. That part of a log often
 * names members only by their IDs, so the names come from the running cluster.
 *
 * @param inputs records or replays the lines
 * @param id the local member's ID; empty if unknown
 * @param names the names of the members, by ID
 * @param timing the local member's timing; null if unknown
 * @param scrubbed whether to remove keys and credentials first, so that the result quotes none
 */
public record LocalLog(
    Inputs inputs,
    LogSource source,
    String id,
    Map<String, String> names,
    @Nullable ElectionTiming timing,
    boolean scrubbed) {

  private static final Duration REMOTE_LIMIT = Duration.ofSeconds(15);

  /**
   * Reads the log. A log that is missing, unreadable or hangs causes no exception.
   *
   * @param from the start of the period of interest. Much older lines may be skipped
   * @param zone the time zone of lines that state none
   * @param limit how long to wait for the log
   */
  public MemberLog read(Instant from, ZoneId zone, Duration limit) throws InterruptedException {
    LogTail tail = LogTail.read(inputs, source, limit, false, scrubbed);
    tail.dropBefore(from);
    return explain(tail, zone);
  }

  /** Reads only the lines of the last process, to find out why it exited. See {@link #read}. */
  public MemberLog readLastProcess(ZoneId zone, Duration limit) throws InterruptedException {
    return explain(LogTail.read(inputs, source, limit, true, scrubbed), zone);
  }

  /** Reads the lines of the last processes, to find a restart loop. See {@link #read}. */
  public MemberLog readStarts(ZoneId zone, Duration limit) throws InterruptedException {
    return explain(LogTail.readStarts(inputs, source, limit), zone);
  }

  /**
   * Reads the logs of several members, which together show more than each one does.
   *
   * @param names the names of the members, by ID
   * @param pods the members' pods, which name those that have no log
   */
  public static MemberLog ofAll(
      Inputs inputs,
      List<LogSource> sources,
      Map<String, String> names,
      List<PodState> pods,
      boolean scrubbed)
      throws InterruptedException {
    EvidenceReader reader =
        new EvidenceReader(
            new EvidenceReader.Given(ZoneOffset.UTC, Long.MIN_VALUE, Long.MAX_VALUE, null));
    List<String> problems = feedAll(inputs, sources, scrubbed, reader);
    reader.identify("", names);
    pods.forEach(pod -> reader.name(pod.member(), pod.peerUrl()));
    String problem = problems.isEmpty() ? null : problems.getFirst();
    try {
      return new MemberLog(
          "", problems.size() == sources.size() ? null : reader.explain(""), problem, "");
    } catch (UnsupportedInputException refused) {
      return new MemberLog("", null, refused.getMessage(), "");
    }
  }

  /**
   * Passes several logs to a reader, one at a time to limit the memory.
   *
   * @return why some could not be read, in one line each
   */
  public static List<String> feedAll(
      Inputs inputs, List<LogSource> sources, boolean scrubbed, EvidenceReader reader)
      throws InterruptedException {
    List<String> problems = new ArrayList<>();
    for (LogSource source : sources) {
      LogTail tail = LogTail.read(inputs, source, REMOTE_LIMIT, false, scrubbed);
      Optional.ofNullable(tail.problem()).ifPresent(problems::add);

      try {
        tail.feed(reader);
      } catch (UnsupportedInputException refused) {
        problems.add(String.valueOf(refused.getMessage()));
      }
    }
    return problems;
  }

  private MemberLog explain(LogTail tail, ZoneId zone) {
    String member = names.getOrDefault(id, "");
    if (tail.isEmpty()) {
      return new MemberLog(member, null, tail.problem(), "");
    }
    EvidenceReader reader =
        new EvidenceReader(new EvidenceReader.Given(zone, Long.MIN_VALUE, Long.MAX_VALUE, timing));

    Explanation explanation;
    try {
      tail.feed(reader);
      reader.identify(id, names);
      explanation = reader.explain("");
    } catch (UnsupportedInputException refused) {
      return new MemberLog(member, null, refused.getMessage(), tail.lastLine());
    }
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
