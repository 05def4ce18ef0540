package io.etcdprobe.cli.settings;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/** Secrets come from files only, because many can see flags, variables and configuration files. */
public final class Secrets {

  public static final String ADVICE =
      "secrets are not accepted here. Put the password in a file, and set password-file.";

  private static final Set<String> NAMES =
      Set.of("password", "pass", "passwd", "pw", "secret", "token", "probe.password");

  private Secrets() {}

  /** Whether a key, or the end of a variable's name, stands for the secret itself. */
  public static boolean isSecret(String key) {
    return NAMES.contains(key.toLowerCase(Locale.ROOT));
  }

  /**
   * A warning about a file that others may read. The file is not refused, because Kubernetes mounts
   * secrets that way by default.
   */
  public static Optional<String> exposure(ClusterOptions.Secret secret) {
    return exposed(secret.file())
        ? Optional.of(
            "%1$s: all users can read %2$s. Restrict it: chmod o-r %2$s"
                .formatted(secret.setting(), secret.file()))
        : Optional.empty();
  }

  /** Whether everybody on this machine may read a file. False if the file cannot be looked at. */
  public static boolean exposed(Path file) {
    try {
      return Files.getPosixFilePermissions(file).contains(PosixFilePermission.OTHERS_READ);
    } catch (IOException | UnsupportedOperationException unknown) {
      // The code that opens the file reports what is wrong with it.
      return false;
    }
  }
}
