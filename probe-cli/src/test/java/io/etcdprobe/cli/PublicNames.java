package io.etcdprobe.cli;

import static io.etcdprobe.cli.MarkdownPage.ROOT;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.etcdprobe.cli.settings.KubernetesOptions;
import io.etcdprobe.cli.settings.Setting;
import io.etcdprobe.cli.settings.SidecarOptions;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.export.prometheus.MetricCatalog;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.yaml.snakeyaml.Yaml;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * Collects the names that users' programs rely on. A name begins with the name that it belongs to,
 * as in {@code etcd-probe check} and {@code etcd-probe check --since}.
 */
final class PublicNames {

  private static final String SCHEMAS = "exporters/src/main/resources/io/etcdprobe/export/json";
  private static final Pattern VARIABLE = Pattern.compile("\\bETCD(CTL|_PROBE)_[A-Z][A-Z_]+");
  private static final ObjectMapper JSON = new ObjectMapper();

  private final SortedSet<String> names = new TreeSet<>();

  private PublicNames() {}

  /** Returns the public names of this build. */
  static SortedSet<String> current() throws IOException {
    PublicNames all = new PublicNames();
    all.addCommand(EtcdProbe.parser().getCommandSpec());
    try (KubernetesOptions options = new KubernetesOptions()) {
      all.addCommand(EtcdProbe.parser(new KubectlPlugin(options), "").getCommandSpec());
    }
    for (Setting<?> setting : SidecarOptions.SETTINGS) {
      all.names.add("setting " + setting.key());
      all.names.add("variable " + setting.variable());
    }
    for (Path file : files(SCHEMAS, "*.schema.json")) {
      JsonNode schema = JSON.readTree(file.toFile());
      String document = file.getFileName().toString().replaceAll("-(v\\d+)\\..*", "/$1");
      all.names.add("json " + document);
      all.addKeys(schema, schema, "json " + document + " ");
    }
    for (Cause cause : Cause.values()) {
      all.names.add("cause " + cause.key());
    }
    for (MetricCatalog metric : MetricCatalog.values()) {
      all.names.add("metric " + metric.metric());
      metric.labels().forEach(label -> all.names.add("metric " + metric.metric() + " " + label));
    }
    for (Path file : files("examples/prometheus", "*.rules.yml")) {
      for (String kind : List.of("alert", "record")) {
        yaml(file).findValuesAsText(kind).forEach(rule -> all.names.add(kind + " " + rule));
      }
    }
    all.addChartValues(yaml(ROOT.resolve("chart/values.yaml")), "chart ");
    all.names.addAll(JavaApi.names());
    return all.names;
  }

  private void addCommand(CommandSpec command) {
    String name = command.qualifiedName();
    names.add(name);
    for (OptionSpec option : command.options()) {
      // A parent has a hidden copy of each option of its subcommands.
      if (!option.hidden() || command.subcommands().isEmpty()) {
        List.of(option.names()).forEach(each -> names.add(name + " " + each));
      }
    }
    command.usageMessage().exitCodeList().keySet().forEach(n -> names.add(name + " exit " + n));
    VARIABLE
        .matcher(String.join("\n", command.usageMessage().footer()))
        .results()
        .forEach(variable -> names.add("variable " + variable.group()));
    for (CommandLine subcommand : command.subcommands().values()) {
      addCommand(subcommand.getCommandSpec());
    }
  }

  /** Adds the keys below a part of a schema as jq paths, and the values of their enumerations. */
  private void addKeys(JsonNode schema, JsonNode part, String path) {
    if (part.has("$ref")) {
      addKeys(schema, schema.requiredAt(part.path("$ref").asText().substring(1)), path);
    }
    part.path("anyOf").forEach(choice -> addKeys(schema, choice, path));
    part.path("prefixItems").forEach(item -> addKeys(schema, item, path + "[]"));
    for (String elements : List.of("items", "additionalProperties")) {
      if (part.path(elements).isObject()) {
        addKeys(schema, part.path(elements), path + "[]");
      }
    }
    for (var key : part.path("properties").properties()) {
      names.add(path + "." + key.getKey());
      addKeys(schema, key.getValue(), path + "." + key.getKey());
    }
    // The same enumerations occur at many paths, so a value is listed once, with its key.
    String key = path.substring(path.lastIndexOf('.') + 1);
    for (JsonNode value : part.path("enum")) {
      if (!value.isNull() && !key.equals("cause")) {
        names.add("json-value " + key + " " + value.asText());
      }
    }
  }

  private void addChartValues(JsonNode values, String prefix) {
    for (var value : values.properties()) {
      names.add(prefix + value.getKey());
      addChartValues(value.getValue(), prefix + value.getKey() + ".");
    }
  }

  private static JsonNode yaml(Path file) throws IOException {
    return JSON.valueToTree(new Yaml().load(Files.readString(file)));
  }

  private static List<Path> files(String directory, String glob) throws IOException {
    List<Path> files = new ArrayList<>();
    try (DirectoryStream<Path> found = Files.newDirectoryStream(ROOT.resolve(directory), glob)) {
      found.forEach(files::add);
    }
    return files;
  }
}
