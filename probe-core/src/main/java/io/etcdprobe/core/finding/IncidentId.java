package io.etcdprobe.core.finding;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;

/**
 * Names an incident after the minute in which it began and its member, such as {@code
 * 20270110-0956-m1}. Sidecars share their records, so they arrive at the same name without agreeing
 * on one.
 */
public final class IncidentId {

  private static final DateTimeFormatter MINUTE =
      DateTimeFormatter.ofPattern("uuuuMMdd-HHmm", Locale.ROOT).withZone(ZoneOffset.UTC);

  /** The length of a DNS label, which a node's name usually fits. */
  private static final int LONGEST_NAME = 63;

  private IncidentId() {}

  /** Returns a name that needs no quotes in a URL or a command. */
  public static String of(Instant start, String member) {
    String name = member.replaceAll("[^A-Za-z0-9.-]", "-");
    return MINUTE.format(start) + "-" + name.substring(0, Math.min(name.length(), LONGEST_NAME));
  }
}
