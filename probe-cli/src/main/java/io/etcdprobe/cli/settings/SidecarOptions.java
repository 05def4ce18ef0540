package io.etcdprobe.cli.settings;

import io.etcdprobe.cli.common.FaultsException;
import io.etcdprobe.watch.live.loop.ProtectOptions;
import java.util.ArrayList;
import java.util.List;

/**
 * The validated options of a sidecar.
 *
 * @param cluster the options for the local member's cluster, unused when a fleet is configured
 * @param probe the options for probing the local member's disk
 * @param output the destinations of the results
 * @param protect the options for moving the leadership away from the local member while it is
 *     unhealthy
 * @param fleet the options for watching many clusters instead of one
 */
public record SidecarOptions(
    ClusterOptions cluster,
    ProbeOptions probe,
    OutputOptions output,
    ProtectOptions protect,
    FleetOptions fleet) {

  /** All settings, in the order in which the help and the documentation list them. */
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
   * Parses and validates the options from the settings.
   *
   * @throws FaultsException with one line per invalid value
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

  /**
   * Rejects settings that do not apply when the sidecar watches many clusters ({@code --fleet}).
   * Values from etcdctl's variables are skipped, because the user may have set them for another
   * purpose.
   */
  private static void refuseOthers(Settings settings, SettingReader reader) {
    for (SettingValue value : settings.given()) {
      // A fleet keeps no history anyway.
      boolean noHistory =
          value.setting().equals(OutputOptions.HISTORY) && value.text().equals("off");
      if (EtcdctlVariables.isOrigin(value.origin()) || noHistory) {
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
