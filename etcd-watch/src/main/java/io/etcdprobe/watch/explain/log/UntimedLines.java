package io.etcdprobe.watch.explain.log;

import io.etcdprobe.core.explain.event.LineOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Lines of etcd without their times, as people paste them into tickets. They get their place in the
 * file instead ({@link LineOrder}).
 */
final class UntimedLines {

  /** Takes lines with their places where their times belong. */
  interface Taker {

    /**
     * Takes a line.
     *
     * @param number of the line in the file, from 1
     */
    void line(String placed, long number);
  }

  /** Nobody takes the times out of more. */
  static final int MOST = 60;

  private static final String ZAP = "{\"level\":\"";
  private static final String TIME = "\"ts\":";

  /** Messages that no other program writes. */
  private static final Set<KnownMessage> OF_ETCD =
      Collections.unmodifiableSet(
          EnumSet.of(
              KnownMessage.FDATASYNC,
              KnownMessage.HEARTBEAT,
              KnownMessage.READ_INDEX,
              KnownMessage.STREAM_LOST,
              KnownMessage.PEER_INACTIVE,
              KnownMessage.UNREACHABLE,
              KnownMessage.CLOCK,
              KnownMessage.REJECTED,
              KnownMessage.OTHER_CLUSTER,
              KnownMessage.PEER_REMOVED,
              KnownMessage.NODE));

  /** What capnslog writes behind the time. */
  private static final Pattern PACKAGE = Pattern.compile("(?:etcd )?([a-z0-9/]{3,40}): (?=\\S)");

  /** What journald writes behind the time and the host. */
  private static final Pattern PROGRAM = Pattern.compile("\\S{0,40}etcd\\S{0,20}\\[\\d+]: ");

  /** etcd's flags in the errors of Go's package flag, and its words in a panic. */
  private static final Pattern OWN_WORDS =
      Pattern.compile(
          "(for flag|not defined:) -((listen|advertise)-(client|peer)-urls|initial-|enable-v2)"
              + "|^panic: .*(raft log|backend from snapshot|walpb: )");

  private final MessageIndex messages;

  UntimedLines(MessageIndex messages) {
    this.messages = messages;
  }

  /**
   * Gives those of etcd away.
   *
   * @param head the beginning of the file
   */
  void read(String head, Taker taker) {
    List<String> lines = head.lines().limit(MOST).toList();
    for (int i = 0; i < lines.size(); i++) {
      String placed = placed(lines.get(i), i + 1);
      if (!placed.isEmpty()) {
        taker.line(placed, i + 1L);
      }
    }
  }

  /**
   * The line with its place where its time belongs; empty if it is not etcd's.
   *
   * @param number its number in the file, from 1 to {@link #MOST}
   */
  private String placed(String line, int number) {
    // Marks of a quotation, and the line numbers of an editor.
    String text = line.replaceFirst("^[>\\s`]*(\\d{1,6}\\s)?", "").strip();
    String place = String.format(Locale.ROOT, "%010d.%03d", 1, number);
    if (text.startsWith(ZAP) && !text.contains(TIME)) {
      int level = text.indexOf('"', ZAP.length()) + 1;
      return text.substring(0, level) + "," + TIME + place + text.substring(level);
    }
    if (PROGRAM.matcher(text).lookingAt()) {
      return place + " " + text;
    }
    Matcher writer = PACKAGE.matcher(text);
    if (writer.lookingAt() && EtcdPackages.contains(writer.group(1))) {
      return place + " etcd: " + text.substring(writer.end());
    }
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    KnownMessage known =
        messages.of(Arrays.copyOf(bytes, bytes.length + LineSplitter.SLACK), 0, bytes.length);
    boolean ofEtcd = known != null && (OF_ETCD.contains(known) || OWN_WORDS.matcher(text).find());
    return ofEtcd ? place + " etcd: " + text : "";
  }
}
