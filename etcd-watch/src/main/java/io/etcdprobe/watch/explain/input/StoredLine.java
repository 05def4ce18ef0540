package io.etcdprobe.watch.explain.input;

import java.io.IOException;

/**
 * One line of a log, and what a log store knows of it.
 *
 * @param text as the program wrote it
 * @param member the pod, host or container that wrote it; empty if the store does not name one
 * @param time when it was written, in the store's own form; empty if unknown
 * @param ofEtcd whether the store names etcd as the program, the pod or the unit
 * @param number of the line in the exported file, from 1
 */
public record StoredLine(String text, String member, String time, boolean ofEtcd, long number) {

  /** A line that is in no log store. */
  public static final StoredLine NONE = new StoredLine("", "", "", false, 0);

  /** The same line, written by this member. */
  public StoredLine of(String writer) {
    return new StoredLine(text, writer, time, ofEtcd, number);
  }

  /** Takes the lines of an export, one after the other. */
  public interface Taker {

    /** Takes a line. */
    void line(StoredLine line) throws IOException;
  }
}
