package io.etcdprobe.core.canstop;

import io.etcdprobe.core.common.json.Keyed;
import org.jspecify.annotations.Nullable;

/**
 * What a member is to be stopped for.
 *
 * @param kind what is done with it
 * @param version to upgrade to; null for another purpose
 */
public record StopPurpose(Kind kind, @Nullable EtcdVersion version) {

  /** Its process or its machine is stopped and started again. */
  public static final StopPurpose RESTART = new StopPurpose(Kind.RESTART, null);

  private static final String UPGRADE = "upgrade=";

  /** What is done with a member. */
  public enum Kind implements Keyed {
    /** Its process or its machine is stopped and started again. */
    RESTART,
    /** Its database is rewritten; it answers no requests meanwhile, but still votes. */
    DEFRAG,
    /** It leaves the cluster for good. */
    REMOVE,
    /** It is started again with another version. */
    UPGRADE;
  }

  /**
   * Reads {@code restart}, {@code reboot} (the same), {@code defrag}, {@code remove} or {@code
   * upgrade=3.5.26}.
   *
   * @throws IllegalArgumentException if it is none of them; the message is for the user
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

  /** Whether the member does not vote while this is done. */
  boolean stops() {
    return kind != Kind.DEFRAG;
  }

  /** Whether the member leaves the cluster. */
  boolean removes() {
    return kind == Kind.REMOVE;
  }
}
