package io.etcdprobe.watch.explain.input;

import java.io.IOException;

/**
 * One log line with its metadata from a log store.
 *
 * @param text the line as the program wrote it
 * @param member the pod, host or container that wrote the line; empty if the store does not name
 *     one
 * @param time when the line was written, in the store's own format; empty if unknown
 * @param ofEtcd whether the store names etcd as the program, the pod or the unit
 * @param number the line number in the exported file, starting at 1
 */
public record StoredLine(String text, String member, String time, boolean ofEtcd, long number) {

  /** The placeholder for a line that did not come from a log store. */
  public static final StoredLine NONE = new StoredLine("", "", "", false, 0);

  /** Returns a copy of this line that is attributed to the given member. */
  public StoredLine of(String writer) {
    return new StoredLine(text, writer, time, ofEtcd, number);
  }

  /** Receives the lines of an export, one at a time. */
  public interface Handler {

    /** Handles one log line. */
    void line(StoredLine line) throws IOException;
  }
}
