package io.etcdprobe.cli.fleet;

import io.etcdprobe.cli.common.FaultsException;
import io.etcdprobe.cli.common.UsageException;
import io.etcdprobe.cli.settings.ClusterOptions;
import io.etcdprobe.cli.settings.MetricsAddresses;
import io.etcdprobe.cli.settings.Secrets;
import io.etcdprobe.cli.settings.Setting;
import io.etcdprobe.cli.settings.SettingValue;
import io.etcdprobe.cli.settings.Settings;
import io.etcdprobe.cli.settings.SidecarOptions;
import io.etcdprobe.cli.settings.YamlFile;
import io.etcdprobe.core.common.yaml.YamlNode;
import io.etcdprobe.core.common.yaml.YamlNode.Entry;
import io.etcdprobe.core.common.yaml.YamlNode.Mapping;
import io.etcdprobe.core.common.yaml.YamlNode.Scalar;
import io.etcdprobe.core.common.yaml.YamlNode.Sequence;
import io.etcdprobe.core.watch.fleet.ClusterState;
import io.etcdprobe.export.text.SpellingSuggestion;
import io.etcdprobe.watch.live.fleet.ClusterPlan;
import io.etcdprobe.watch.live.loop.MetricsEndpoints;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads one fleet file (a YAML file with the clusters to watch) and collects all of its errors. The
 * file either describes a single cluster, or lists clusters.
 *
 * <p>A cluster has the same keys as in a sidecar's configuration, plus {@code name} and {@code
 * labels}. Relative paths are resolved against the file's directory.
 */
final class FleetFile {

  /** The maximum file size. A thousand clusters take about 300 KB. */
  private static final int MAX_BYTES = 4 << 20;

  private static final int LONGEST_NAME = 100;

  private static final String SIDECARS = "sidecars";

  private final Path path;
  private final YamlFile yaml;
  private final List<ClusterPlan> clusters = new ArrayList<>();
  private final List<String> faults = new ArrayList<>();
  private final List<Path> exposed = new ArrayList<>();

  /** Maps the name of each invalid cluster to its first error. */
  private final Map<String, String> faulty = new TreeMap<>();

  /** Whether the whole file is unusable. */
  private boolean unusable;

  private FleetFile(Path path) {
    this.path = path;
    this.yaml = new YamlFile(path, faults);
  }

  /**
   * Reads a file.
   *
   * @param before the previous result for this file, or null on the first read. Clusters that are
   *     now invalid keep their previous configuration
   */
  static FleetPlan read(Path path, @Nullable FleetPlan before) {
    FleetFile file = new FleetFile(path);
    file.parse();
    if (file.unusable && file.faulty.isEmpty()) {
      file.faulty.put(file.nameOfFile(), file.faults.getFirst());
    }
    if (before != null) {
      if (file.unusable && !before.clusters().isEmpty()) {
        return new FleetPlan(before.clusters(), before.refused(), file.faults, before.exposed());
      }
      before.clusters().stream()
          .filter(cluster -> file.faulty.containsKey(cluster.name()))
          .forEach(file.clusters::add);
    }
    file.clusters.forEach(cluster -> file.faulty.remove(cluster.name()));
    return new FleetPlan(file.clusters, file.refused(), file.faults, file.exposed);
  }

  /**
   * Returns the invalid clusters, each with its first error. The error shows only the file name,
   * not the full path.
   */
  private List<ClusterState> refused() {
    List<ClusterState> refused = new ArrayList<>();
    faulty.forEach((name, fault) -> {
      String start = path.toString();
      String within = fault.startsWith(start) ? fault.substring(start.length()) : ": " + fault;
      refused.add(new ClusterState(name, Map.of(), null, path.getFileName() + within));
    });
    return refused;
  }

  private void parse() {
    YamlNode root =
        yaml.read(MAX_BYTES, "is larger than 4 MiB, which is too large for a fleet file");
    unusable = !faults.isEmpty();
    if (unusable) {
      return;
    }
    if (root == null || (root instanceof Scalar scalar && scalar.isNull())) {
      yaml.add("is empty. For an empty fleet, write 'clusters: []'.");
      unusable = true;
      return;
    }
    if (!(root instanceof Mapping all)) {
      yaml.add(root.line(), "", "expected 'clusters:' with a list below it");
      unusable = true;
      return;
    }
    if (all.get("clusters") == null) {
      cluster(all, nameOfFile());
      unusable = !faults.isEmpty();
      return;
    }
    for (Entry entry : all.entries()) {
      switch (entry.key()) {
        case "clusters" -> list(entry).forEach(each -> cluster(each, ""));
        default -> {
          Setting<?> setting = Settings.ofKey(entry.key());
          if (setting != null && ClusterOptions.isOfCluster(setting)) {
            yaml.add(
                entry.line(), entry.key(), "applies to a single cluster. Set it for each cluster.");
          } else if (setting == null && !Settings.isGroup(entry.key())) {
            yaml.add(
                entry.line(),
                entry.key(),
                "unknown key" + SpellingSuggestion.suggestion(entry.key(), List.of("clusters")));
          }
        }
      }
    }
  }

  private List<Mapping> list(Entry entry) {
    List<Mapping> found = new ArrayList<>();
    if (entry.value() instanceof Sequence sequence) {
      for (YamlNode element : sequence.elements()) {
        if (element instanceof Mapping mapping) {
          found.add(mapping);
        } else {
          yaml.add(element.line(), entry.key(), "each item must start with '- name: ...'");
          faulty.put(nameOfFile() + ":" + element.line(), faults.getLast());
        }
      }
    } else {
      yaml.add(
          entry.line(),
          entry.key(),
          "expected a list. Start each item with '- name: ...', or write [] for none.");
      unusable = true;
    }
    return found;
  }

  /**
   * Returns the default cluster name, which is prod-eu for both {@code prod-eu.yaml} and {@code
   * prod-eu/cluster.yaml}.
   */
  private String nameOfFile() {
    String name = String.valueOf(path.getFileName()).replaceFirst("[.]ya?ml$", "");
    Path directory = path.toAbsolutePath().getParent();
    return name.equals("cluster") && directory != null && directory.getFileName() != null
        ? directory.getFileName().toString()
        : name;
  }

  private void cluster(Mapping mapping, String otherwise) {
    int before = faults.size();
    String name = name(mapping, otherwise);
    ClusterPlan plan = plan(mapping, name, labels(mapping));
    if (faults.size() > before || plan == null) {
      faulty.put(name, faults.get(before));
    } else if (clusters.stream().anyMatch(other -> other.name().equals(name))) {
      yaml.add(mapping.line(), name, "is listed twice. Give each cluster a unique name.");
    } else {
      clusters.add(plan);
    }
  }

  private String name(Mapping mapping, String otherwise) {
    YamlNode given = mapping.get("name");
    String name = given instanceof Scalar scalar ? scalar.text() : otherwise;
    if (name.isBlank()) {
      yaml.add(mapping.line(), "", "a cluster needs a name");
      return nameOfFile() + ":" + mapping.line();
    } else if (name.length() > LONGEST_NAME || !name.codePoints().allMatch(FleetFile::printable)) {
      yaml.add(mapping.line(), "name", "must have at most 100 characters, all printable");
    }
    return name;
  }

  private static boolean printable(int point) {
    return !Character.isISOControl(point) && Character.getType(point) != Character.FORMAT;
  }

  private Map<String, String> labels(Mapping mapping) {
    Map<String, String> labels = new TreeMap<>();
    YamlNode given = mapping.get("labels");
    if (given instanceof Mapping named) {
      for (Entry entry : named.entries()) {
        if (entry.value() instanceof Scalar scalar) {
          labels.put(entry.key(), scalar.text());
        } else {
          yaml.add(entry.line(), "labels." + entry.key(), "expected a single value");
        }
      }
    } else if (given != null) {
      yaml.add(given.line(), "labels", "expected nested keys, such as 'region: eu'");
    }
    return labels;
  }

  /**
   * Builds a cluster's connection settings from its YAML keys, or returns null if they are invalid.
   */
  private @Nullable ClusterPlan plan(Mapping mapping, String name, Map<String, String> labels) {
    List<SettingValue> values = new ArrayList<>();
    int before = faults.size();
    for (Entry entry : mapping.entries()) {
      if (!Set.of("name", "labels", SIDECARS).contains(entry.key())) {
        read(entry, name, values);
      }
    }
    if (!has(values, ClusterOptions.ENDPOINTS)) {
      // Skip this error if another error was already reported, such as a misspelled key.
      if (faults.size() == before) {
        yaml.add(mapping.line(), name, "needs endpoints. List its members' client URLs.");
      }
      return null;
    }
    try {
      ClusterOptions options = ClusterOptions.of(Settings.of(Map.of(), values));
      options.secrets().stream()
          .map(ClusterOptions.Secret::file)
          .filter(Secrets::exposed)
          .forEach(exposed::add);
      return new ClusterPlan(
          name,
          labels,
          options.endpoints(),
          options.access(),
          options.timeout(),
          options.metricsEndpoints(),
          options.canary(),
          options.discover(),
          options.timing().assumed() ? null : options.timing().timing(),
          sidecars(mapping, name, options.endpoints()));
    } catch (FaultsException refused) {
      faults.addAll(refused.faults());
      return null;
    }
  }

  /**
   * Returns the addresses of the sidecars that run next to the members. In the file, these
   * addresses have the same format as metrics endpoints.
   */
  private MetricsEndpoints sidecars(Mapping mapping, String cluster, List<URI> endpoints) {
    YamlNode given = mapping.get(SIDECARS);
    if (given != null) {
      try {
        String text = ClusterOptions.METRICS_ENDPOINTS.type().textOf(given);
        boolean tls = endpoints.getFirst().getScheme().equals("https");
        return MetricsAddresses.parse(List.of(text.split(",", -1)), endpoints, tls);
      } catch (UsageException refused) {
        yaml.add(given.line(), cluster + "." + SIDECARS, String.valueOf(refused.getMessage()));
      }
    }
    return MetricsEndpoints.NONE;
  }

  private static boolean has(List<SettingValue> values, Setting<?> setting) {
    return values.stream().anyMatch(value -> value.setting().equals(setting));
  }

  private void read(Entry entry, String cluster, List<SettingValue> values) {
    Setting<?> setting = Settings.ofKey(entry.key());
    String where = cluster + "." + entry.key();
    if (Secrets.isSecret(entry.key())) {
      yaml.add(entry.line(), where, Secrets.ADVICE);
    } else if (setting == null) {
      yaml.add(
          entry.line(),
          where,
          "unknown key%s"
              .formatted(
                  SpellingSuggestion.suggestion(
                      entry.key(),
                      Stream.concat(
                              Stream.of("name", "labels", SIDECARS, "clusters"),
                              SidecarOptions.SETTINGS.stream()
                                  .filter(ClusterOptions::isOfCluster)
                                  .map(Setting::key))
                          .toList())));
    } else if (!ClusterOptions.isOfCluster(setting)) {
      yaml.add(
          entry.line(),
          where,
          setting.local()
              ? "does not apply to a fleet. Remove it."
              : "cannot be set for one cluster. Move it to the sidecar's configuration.");
    } else {
      try {
        String text = setting.type().textOf(entry.value());
        values.add(
            new SettingValue(
                setting,
                setting.type().isFile() ? path.resolveSibling(text).toString() : text,
                yaml.place(entry.line())));
      } catch (UsageException refused) {
        yaml.add(entry.line(), where, String.valueOf(refused.getMessage()));
      }
    }
  }
}
