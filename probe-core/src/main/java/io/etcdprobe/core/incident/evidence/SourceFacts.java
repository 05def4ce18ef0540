package io.etcdprobe.core.incident.evidence;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import io.etcdprobe.core.common.json.Keyed;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The result of reading one input, such as a log file or a Prometheus server.
 *
 * @param name the source as the user specified it, or the file within a directory
 * @param kind the type of the source
 * @param lines the number of lines or scrapes
 * @param understood the number of lines or scrapes that came from etcd
 * @param problem why the source could not be read completely; null if it could
 * @param client an error logged by an etcd client; null if there is none, or if any line comes from
 *     etcd itself
 * @param error the first error in etcd's log that is not part of an incident; null if there is none
 * @param warnings the most relevant warnings that are not part of an incident
 */
public record SourceFacts(
    String name,
    Kind kind,
    long lines,
    long understood,
    @Nullable String problem,
    @Nullable ClientLogError client,
    @Nullable LoggedError error,
    @JsonSetter(nulls = Nulls.AS_EMPTY) List<CountedWarning> warnings) {

  /** The type of an input, such as a log or metrics. */
  public enum Kind implements Keyed {
    /** A log file. */
    LOG,
    /** Saved metrics or a Prometheus server. */
    METRICS,
    /** A sidecar's history. Its lines are records. */
    HISTORY,
    /** Unrecognized input, which is skipped. */
    OTHER
  }

  /** Creates the result for an input that contains no client error and no etcd error. */
  public SourceFacts(
      String name, Kind kind, long lines, long understood, @Nullable String problem) {
    this(name, kind, lines, understood, problem, null, null, List.of());
  }

  /** Creates the result for a source that was not read. */
  public static SourceFacts unread(String name, @Nullable String problem) {
    return new SourceFacts(name, Kind.OTHER, 0, 0, problem);
  }

  /** Returns a copy without the error that was found in etcd's log. */
  public SourceFacts withoutError() {
    return new SourceFacts(name, kind, lines, understood, problem, client, null, warnings);
  }

  /** Returns whether this log or metrics input contains any data from etcd. */
  public boolean useful() {
    return understood > 0;
  }
}
