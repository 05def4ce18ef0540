package io.etcdprobe.cli.settings;

import io.etcdprobe.cli.common.Choices;
import io.etcdprobe.cli.common.UsageException;
import io.etcdprobe.core.finding.Protection;
import io.etcdprobe.watch.live.loop.ProtectOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** The settings of {@code --protect}, for {@code sidecar} and {@code watch}. */
public final class ProtectSettings {

  public static final Setting<Protection.Mode> PROTECT =
      Setting.ofLocal(
          "protect",
          ValueType.of("MODE", ValueType.Form.SINGLE, ProtectSettings::mode),
          "off",
          "move leadership off a sick member: off, dry-run or on (default: off). It acts on a"
              + " confirmed disk or CPU problem, and dry-run only reports what it would do");

  public static final Setting<Path> STATE_DIR =
      Setting.ofLocal(
          "state-dir",
          ValueType.file("DIR"),
          "/var/lib/etcd-probe",
          "where --protect on keeps its limits");

  static final List<Setting<?>> SETTINGS = List.of(PROTECT, STATE_DIR);

  private ProtectSettings() {}

  static ProtectOptions read(SettingReader reader) {
    return new ProtectOptions(reader.require(PROTECT), reader.require(STATE_DIR));
  }

  /**
   * Creates the state directory if it is needed.
   *
   * @param writes whether test writes are sent
   * @throws UsageException if protection cannot work with these options
   */
  public static void prepare(ProtectOptions options, boolean writes) throws UsageException {
    if (options.mode() != Protection.Mode.OFF && !writes) {
      throw new UsageException(
          "--protect needs the test writes to see whether a move helps. Remove --no-writes.");
    }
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
