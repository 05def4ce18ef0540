package io.etcdprobe.cli.settings;

import io.etcdprobe.cli.common.Choices;
import io.etcdprobe.cli.common.UsageException;
import io.etcdprobe.core.finding.Protection;
import io.etcdprobe.watch.live.loop.ProtectOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;

/**
 * The settings of {@code --protect}, which moves the leadership away from an unhealthy member. The
 * {@code sidecar} and {@code watch} commands use them.
 */
public final class ProtectSettings {

  public static final Setting<Protection.Mode> PROTECT =
      Setting.of(
          "protect",
          ValueType.of("MODE", ValueType.Form.SINGLE, ProtectSettings::mode),
          "off",
          "move leadership off an unhealthy member: off, dry-run or on. It acts on a"
              + " confirmed disk or CPU problem, and dry-run only reports what it would do");

  public static final Setting<Path> STATE_DIR =
      Setting.of(
          "state-dir",
          ValueType.file("DIR"),
          "/var/lib/etcd-probe",
          "where --protect on keeps its limits");

  static final List<Setting<?>> SETTINGS = List.of(PROTECT, STATE_DIR);

  private static final String NEEDS_WRITES =
      "needs test writes to see whether a move helps. Remove --no-writes.";

  private ProtectSettings() {}

  static ProtectOptions read(SettingReader reader, boolean writes) {
    ProtectOptions options = new ProtectOptions(reader.require(PROTECT), reader.require(STATE_DIR));
    if (options.mode() != Protection.Mode.OFF && !writes) {
      reader.add(PROTECT, NEEDS_WRITES);
    }
    return options;
  }

  /**
   * Reads the {@code --protect} options of a command other than the sidecar.
   *
   * @param writes whether the command sends test writes to etcd
   * @throws UsageException if a value is invalid, or {@code --protect} cannot work with these
   *     options
   */
  public static ProtectOptions of(SettingOptions given, boolean writes) throws UsageException {
    ProtectOptions options =
        new ProtectOptions(
            Objects.requireNonNull(given.get(PROTECT)),
            Objects.requireNonNull(given.get(STATE_DIR)));
    if (options.mode() != Protection.Mode.OFF && !writes) {
      throw new UsageException("--protect " + NEEDS_WRITES);
    }
    if (options.mode() == Protection.Mode.OFF && given.given().containsKey(STATE_DIR)) {
      throw new UsageException("--state-dir needs --protect on.");
    }
    return options;
  }

  /**
   * Creates the directory in which {@code --protect on} keeps its state, if that directory is
   * needed.
   *
   * @throws UsageException if the directory cannot be written
   */
  public static void prepare(ProtectOptions options) throws UsageException {
    try {
      options.prepare();
    } catch (IOException refused) {
      throw new UsageException(String.valueOf(refused.getMessage()));
    }
  }

  private static Protection.Mode mode(String text) throws UsageException {
    for (Protection.Mode mode : Protection.Mode.values()) {
      if (mode.key().equals(text)) {
        return mode;
      }
    }
    throw new UsageException(Choices.invalid(text, List.of("off", "dry-run", "on")));
  }
}
