package io.etcdprobe.logs.catalog;

import io.etcdprobe.core.incident.event.KnownError;
import java.util.List;
import java.util.regex.Pattern;

/**
 * A row of {@code messages.txt} that describes an error. The header of that file describes the
 * fields.
 *
 * @param beginnings the fixed text at the start of each example message. It ends before the first
 *     part that can vary.
 */
public record ErrorEntry(
    Writer writer,
    Pattern pattern,
    KnownError error,
    List<String> examples,
    List<String> beginnings) {

  /** The program whose log lines an entry applies to. */
  public enum Writer {
    /** Only etcd logs this message, and it exits afterward. */
    ETCD,
    /**
     * Any program can log this message. It therefore counts only when it is part of an error that
     * etcd logged.
     */
    ANY,
    /** A fatal message from k3s or RKE2. */
    K3S
  }

  /** Makes immutable copies of the lists. */
  public ErrorEntry {
    examples = List.copyOf(examples);
    beginnings = List.copyOf(beginnings);
  }

  boolean matches(String text) {
    return pattern.matcher(text).find();
  }
}
