package io.etcdprobe.core.explain.evidence;

import io.etcdprobe.core.common.json.Keyed;
import org.jspecify.annotations.Nullable;

/**
 * What was read of one source.
 *
 * @param name as the user gave it, or the file within a folder
 * @param kind what it is
 * @param lines how many lines it has, or scrapes
 * @param understood how many of them were etcd's
 * @param problem why it, or its rest, could not be read; null if it could
 * @param client what a client of etcd complained of; null if nothing, or if any line is etcd's own
 * @param error the first error in lines of etcd that is no part of an incident; null if there is
 *     none
 */
public record SourceFacts(
    String name,
    Kind kind,
    long lines,
    long understood,
    @Nullable String problem,
    @Nullable ClientLogError client,
    @Nullable LoggedError error) {

  /** What a source is. */
  public enum Kind implements Keyed {
    /** A log. */
    LOG,
    /** Metrics that were saved, or a Prometheus. */
    METRICS,
    /** Something else, which is passed over. */
    OTHER
  }

  /** A source that has neither a client's complaint nor an error. */
  public SourceFacts(
      String name, Kind kind, long lines, long understood, @Nullable String problem) {
    this(name, kind, lines, understood, problem, null, null);
  }

  /** A source of which nothing was read. */
  public static SourceFacts unread(String name, @Nullable String problem) {
    return new SourceFacts(name, Kind.OTHER, 0, 0, problem);
  }

  /** Whether anything in it was understood. */
  public boolean useful() {
    return understood > 0;
  }
}
