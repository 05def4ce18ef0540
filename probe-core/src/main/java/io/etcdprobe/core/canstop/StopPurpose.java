package io.etcdprobe.core.canstop;

import io.etcdprobe.core.common.json.Keyed;
import io.etcdprobe.core.member.EtcdVersion;
import org.jspecify.annotations.Nullable;

/**
 * The purpose for which a member is stopped.
 *
 * @param kind the maintenance operation
 * @param version the target version of an upgrade; null for other purposes
 */
public record StopPurpose(Kind kind, @Nullable EtcdVersion version) {

  /** A restart of the member's process or machine. */
  public static final StopPurpose RESTART = new StopPurpose(Kind.RESTART, null);

  private static final String UPGRADE = "upgrade=";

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
