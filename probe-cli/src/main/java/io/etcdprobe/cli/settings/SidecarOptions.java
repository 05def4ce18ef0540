package io.etcdprobe.cli.settings;

import io.etcdprobe.cli.common.FaultsException;
import io.etcdprobe.watch.live.loop.ProtectOptions;
import java.util.ArrayList;
import java.util.List;

/**
 * Checked options of a sidecar.
 *
 * @param cluster of the local member; unused if there are {@code fleet} clusters
 * @param probe of the local member's disk
 * @param output where results go
 * @param protect whether to keep the leadership off the local member while it is sick
 * @param fleet the many clusters, if they are watched instead
 */
public record SidecarOptions(
    ClusterOptions cluster,
    ProbeOptions probe,
    OutputOptions output,
    ProtectOptions protect,
    FleetOptions fleet) {

  /** Everything that can be set, in the order of the help and the documentation. */
  public static final List<Setting<?>> SETTINGS = settings();

  private static List<Setting<?>> settings() {
    List<Setting<?>> all = new ArrayList<>(ClusterOptions.SETTINGS);
    all.addAll(ProbeOptions.SETTINGS);
    all.addAll(OutputOptions.SETTINGS);
    all.addAll(ProtectSettings.SETTINGS);
    all.addAll(FleetOptions.SETTINGS);
    return List.copyOf(all);
  }

  /**
   * Reads the options from the settings.
   *
   * @throws FaultsException with a line for each value that makes no sense
   */
  public static SidecarOptions of(Settings settings) throws FaultsException {
    SettingReader reader = new SettingReader(settings);
    ClusterOptions cluster = ClusterOptions.read(reader, settings);
    SidecarOptions options =
        new SidecarOptions(
            cluster,
            ProbeOptions.read(reader),
            OutputOptions.read(reader),
            ProtectSettings.read(reader, cluster.canary().written()),
            FleetOptions.read(reader));
    if (options.fleet.clusters() != null) {
      refuseOthers(settings, reader);
    }
    reader.check();
    return options;
  }

  /** Refuses what many clusters have no use for, except etcdctl's variables, which may be there. */
  private static void refuseOthers(Settings settings, SettingReader reader) {
    for (SettingValue value : settings.given()) {
      if (EtcdctlVariables.isOrigin(value.origin())) {
        continue;
      }
      if (value.setting().local()) {
        reader.add(value.setting(), "does not apply to a fleet. Remove it.");
      } else if (ClusterOptions.isOfCluster(value.setting())) {
        reader.add(
            value.setting(),
            "applies to a single cluster. Set it for each cluster in the fleet file.");
      }
    }
  }
}
