package io.etcdprobe.export.report;

import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.export.html.StatusStyle;
import java.time.Instant;

/**
 * What a reader must know of a result if he reads nothing else.
 *
 * @param look how good it is
 * @param word the same as a word: {@code CRITICAL}
 * @param subject what was looked at: {@code Disk}
 * @param name which one, such as a directory; a text from elsewhere
 * @param sentence the verdict in the words of the result, without a full stop
 * @param start when the run, or the time that it covers, began
 */
public record Headline(
    StatusStyle look, String word, String subject, String name, String sentence, Instant start) {

  static Headline of(Status status, String subject, String name, String sentence, Instant start) {
    return new Headline(StatusStyle.of(status), status.name(), subject, name, sentence, start);
  }
}
