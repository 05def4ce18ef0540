package io.etcdprobe.core.member;

import java.util.Locale;

/**
 * An active etcd alarm.
 *
 * @param memberId the ID of the member that raised the alarm, in lower-case hexadecimal
 * @param type NOSPACE or CORRUPT; for a type added by a newer etcd, TYPE_ followed by etcd's number
 */
public record Alarm(String memberId, String type) {

  /** A database has reached its quota. The cluster refuses writes except deletions. */
  public static final String NOSPACE = "NOSPACE";

  /** Members hold different data. The cluster refuses all writes. */
  public static final String CORRUPT = "CORRUPT";

  /** Returns the key of the evidence for an alarm type, such as {@code nospace_alarms}. */
  public static String evidenceKey(String type) {
    return type.toLowerCase(Locale.ROOT) + "_alarms";
  }
}
