package io.etcdprobe.cli.settings;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The options of a sidecar that watches a fleet of clusters.
 *
 * @param clusters the file or directory that lists the clusters, or null to watch only the local
 *     member's cluster
 * @param interval the polling interval of each cluster
 */
public record FleetOptions(@Nullable Path clusters, Duration interval) {

  static final Setting<Path> FLEET =
      Setting.ofFixed(
          "fleet",
          ValueType.file("FILE|DIR"),
          null,
          "watch the clusters listed in a file or directory");
  static final Setting<Duration> INTERVAL =
      Setting.ofFixed(
          "fleet-interval",
          ValueType.time(Duration.ofSeconds(5), Duration.ofMinutes(1)),
          "15s",
          "time between polls of a healthy cluster in a fleet");

  static final List<Setting<?>> SETTINGS = List.of(FLEET, INTERVAL);

  static FleetOptions read(SettingReader reader) {
    return new FleetOptions(reader.get(FLEET), reader.require(INTERVAL));
  }
}
