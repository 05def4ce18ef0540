package io.etcdprobe.core.canstop;

import io.etcdprobe.core.common.json.Keyed;
import io.etcdprobe.core.member.EtcdVersion;
import org.jspecify.annotations.Nullable;

/**
 * The purpose for which a member is stopped.
 *
 * @param kind the maintenance operation
 * @param version the target version of an upgrade; null for other purposes
 * @param rolling whether all members are defragmented in turn, from one machine. All other voters
 *     must then be serving, and the caller warns if it cannot see the member's free disk space
 */
public record StopPurpose(Kind kind, @Nullable EtcdVersion version, boolean rolling) {

  /** A restart of the member's process or machine. */
  public static final StopPurpose RESTART = new StopPurpose(Kind.RESTART, null);

  /** One member's turn in {@code etcd-probe defrag}. */
  public static final StopPurpose ROLLING_DEFRAG = new StopPurpose(Kind.DEFRAG, null, true);

  private static final String UPGRADE = "upgrade=";

  /** Creates the purpose of a single stop. */
  public StopPurpose(Kind kind, @Nullable EtcdVersion version) {
    this(kind, version, false);
  }

  /** The maintenance operation that is performed on a member. */
  public enum Kind implements Keyed {
    /** The member's process or machine is restarted. */
    RESTART,
    /**
     * The member's database is rewritten. During that time, the member serves no requests but still
     * votes.
     */
    DEFRAG,
    /** The member leaves the cluster permanently. */
    REMOVE,
    /** The member is restarted with a different etcd version. */
    UPGRADE;
  }

  /**
   * Parses {@code restart}, its alias {@code reboot}, {@code defrag}, {@code remove} or {@code
   * upgrade=3.5.26}.
   *
   * @throws IllegalArgumentException with a message for the user, if the text is none of these
   */
  public static StopPurpose parse(String text) {
    if (text.startsWith(UPGRADE)) {
      String version = text.substring(UPGRADE.length());
      return new StopPurpose(
          Kind.UPGRADE,
          EtcdVersion.parse(version)
              .orElseThrow(() ->
                  new IllegalArgumentException(
                      "'" + version + "' is not a version. Write it like upgrade=3.5.26")));
    }
    return switch (text) {
      case "restart", "reboot" -> RESTART;
      case "defrag" -> new StopPurpose(Kind.DEFRAG, null);
      case "remove" -> new StopPurpose(Kind.REMOVE, null);
      default ->
          throw new IllegalArgumentException(
              "'"
                  + text
                  + "' is not a purpose. Use restart, reboot, defrag, remove or upgrade=VERSION");
    };
  }

  @Nullable String versionText() {
    return version == null ? null : version.toString();
  }

  /** Returns whether the member stops voting during the operation. */
  boolean stops() {
    return kind != Kind.DEFRAG;
  }

  /** Returns whether the member leaves the cluster. */
  boolean removes() {
    return kind == Kind.REMOVE;
  }
}
