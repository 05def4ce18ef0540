package io.etcdprobe.watch.explain.input;

import java.util.List;
import java.util.Locale;

/**
 * What a field beside a line is for, by its name. Stores name the same thing in many ways: {@code
 * pod}, {@code kubernetes.pod_name}, {@code _HOSTNAME}, {@code Computer}.
 */
enum FieldMeaning {
  /** The pod that wrote the line. */
  POD("podname", "pod"),
  /** The host that wrote it. */
  HOST("hostname", "nodename", "computer", "host", "node", "instance", "vmname"),
  /** The container on that host. */
  CONTAINER("containername", "composeservice"),
  /** What a store calls the source if it knows nothing better. */
  STREAM("logstream", "logstreamname", "instanceid", "filename", "filepath", "source"),
  /** The program that wrote it. */
  PROGRAM("syslogidentifier", "comm", "ident", "appname", "program", "processname", "systemdunit"),
  /** When it was written. */
  TIME,
  /** The line itself. */
  MESSAGE,
  /** Anything else. */
  OTHER;

  private static final List<String> MESSAGES =
      List.of(
          "message",
          "msg",
          "log",
          "line",
          "body",
          "content",
          "textpayload",
          "logentry",
          "logmessage",
          "raw",
          "text",
          "original",
          "stringvalue");

  /** Times at which something else happened to the line, or to its writer. */
  private static final List<String> OTHER_TIMES =
      List.of(
          "monotonic",
          "syslog",
          "ingest",
          "receive",
          "observed",
          "zone",
          "creation",
          "start",
          "up");

  @SuppressWarnings("ImmutableEnumChecker") // List.of
  private final List<String> ends;

  FieldMeaning(String... ends) {
    this.ends = List.of(ends);
  }

  /**
   * The meaning of a field.
   *
   * @param parent the object that the field is in, such as {@code kubernetes}; empty if none
   */
  static FieldMeaning of(String parent, String name) {
    String last = letters(name.substring(name.lastIndexOf('.') + 1));
    if (MESSAGES.contains(last)) {
      return MESSAGE;
    }
    String path = letters(parent + name);
    for (FieldMeaning each : values()) {
      if (each.ends.stream().anyMatch(path::endsWith)) {
        return each;
      }
    }
    boolean time = last.contains("time") && OTHER_TIMES.stream().noneMatch(last::contains);
    return time || last.equals("date") || last.equals("ts") ? TIME : OTHER;
  }

  private static String letters(String name) {
    return name.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]", "");
  }
}
