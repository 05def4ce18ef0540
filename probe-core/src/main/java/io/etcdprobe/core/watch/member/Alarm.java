package io.etcdprobe.core.watch.member;

/**
 * An alarm that is raised.
 *
 * @param memberId the member that raised it, lower-case hexadecimal
 * @param type NOSPACE or CORRUPT; TYPE_ and etcd's number for a type that a later etcd adds
 */
public record Alarm(String memberId, String type) {

  /** A database has reached its quota. The cluster refuses writes except deletions. */
  public static final String NOSPACE = "NOSPACE";

  /** Members hold different data. The cluster refuses all writes. */
  public static final String CORRUPT = "CORRUPT";
}
