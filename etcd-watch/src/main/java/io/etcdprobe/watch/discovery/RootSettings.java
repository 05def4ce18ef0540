package io.etcdprobe.watch.discovery;

import io.etcdprobe.core.common.text.Argument;
import io.etcdprobe.core.common.text.Argument.Trusted;
import io.etcdprobe.core.common.text.Argument.Untrusted;
import io.etcdprobe.core.common.text.OneLine;
import io.etcdprobe.fsync.host.ForeignFiles;
import io.etcdprobe.watch.client.start.StartSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Decides which of a member's paths a step may change. The member's account can put any path on a
 * command line, so a path counts only if root has configured it (decision 0079).
 *
 * @param unit the member's unit, without its suffix. It need not exist
 */
record RootSettings(EtcdFinder finder, String unit) {
  private static final List<String> UNIT_DIRECTORIES =
      List.of("/etc/systemd/system/", "/usr/lib/systemd/system/", "/lib/systemd/system/");
  private static final String ENABLED = "/etc/systemd/system/multi-user.target.wants/";

  private static final Pattern ENVIRONMENT_FILE = Pattern.compile("(?m)^EnvironmentFile=-?(/\\S+)");
  private static final Pattern CONFIG_FILE = setting("config-file", "ETCD_CONFIG_FILE");
  private static final Pattern ANY_FILE =
      setting("(?:cert|key|ca|config)-file", "ETCD_\\w*(?:CERT|KEY|CA|CONFIG)_FILE");
  private static final String RKE2_MANIFEST = "/var/lib/rancher/rke2/agent/pod-manifests/etcd.yaml";
  private static final Pattern DATA_DIR = setting("data-dir", "ETCD_DATA_DIR");

  private static final Pattern OPTION =
      Pattern.compile("(?:--([a-z-]+)[= ]+|ETCD_([A-Z_]+)=)[\"']?([^\\s\"'-][^\\s\"']*)");

  private static Pattern setting(String flag, String variable) {
    return Pattern.compile(
        "(?m)^[^#\\n]*(?:%s|%s)[=: ]+[\"']?(/[\\w./@+:-]+)(?![^\\s\"'])".formatted(flag, variable));
  }

  /** Returns the unit's file, or an empty string if it has none. */
  String unitText() {
    return UNIT_DIRECTORIES.stream()
        .flatMap(directory -> Stream.ofNullable(finder.text(directory + unit + ".service")))
        .findFirst()
        .orElse("");
  }

  /**
   * Returns whether the unit may be what a layout's certificates are for. That is so if its files
   * name their directory, if there is no server certificate, as with an external etcd, or if it is
   * enabled for the layout's data. Debian enables its unit on installation, but for other data.
   */
  boolean mayUse(Layout layout) {
    String certificates = layout.marker();
    List<String> texts = withUnit(List.of());
    String data = layout.defaults().get("data-dir");
    boolean sameData =
        values(DATA_DIR, texts).reduce((_, last) -> last).stream()
            .allMatch(each -> each.equals(data));
    return !unitText().isEmpty()
        && (texts.stream().anyMatch(text -> text.contains(certificates))
            || (sameData && Files.isSymbolicLink(finder.path(ENABLED + unit + ".service")))
            || !Files.exists(finder.path(certificates + "/server.crt")));
  }

  /** Returns the first environment file that the unit names, or an empty string. */
  String environmentFile() {
    return values(ENVIRONMENT_FILE, List.of(unitText())).findFirst().orElse("");
  }

  /**
   * Returns a data directory with its origin.
   *
   * @param fromRoot whether a process of root or of our own user uses it
   */
  Argument dataDirectory(Path path, boolean fromRoot) {
    return vouch(path, fromRoot || has(Stream.concat(defaults(), values(DATA_DIR, texts())), path));
  }

  /**
   * Replaces a layout's default data directory with the one in the unit's files, if they have one.
   */
  Path insteadOfDefault(Path data) {
    return has(defaults(), data)
        ? values(DATA_DIR, texts()).reduce((_, last) -> last).map(finder::path).orElse(data)
        : data;
  }

  private Stream<String> defaults() {
    return finder
        .installedLayouts()
        .flatMap(layout -> Stream.ofNullable(layout.defaults().get("data-dir")));
  }

  /** Works like {@link #dataDirectory}, for the value of {@code --config-file}. */
  Argument configFile(Path path, boolean fromRoot) {
    return vouch(path, fromRoot || has(values(CONFIG_FILE, texts()), path));
  }

  /** Returns a file that a layout or the unit names, with its origin. */
  Argument settingsFile(String file) {
    return vouch(finder.path(file), true).with(file);
  }

  /** Returns the certificate, key and configuration files that root or the distribution names. */
  List<Path> files() {
    Stream<String> usual =
        finder
            .installedLayouts()
            .flatMap(layout ->
                Stream.concat(
                    layout.defaults().entrySet().stream()
                        .filter(each -> each.getKey().endsWith("-file"))
                        .map(Map.Entry::getValue),
                    Stream.of(layout.settingsFile()).filter(file -> file.endsWith("/config"))));
    return Stream.concat(usual, values(ANY_FILE, texts())).map(finder::path).distinct().toList();
  }

  /** Returns the options in root's files, for a member that has no process to read them from. */
  StartSettings settings() {
    Map<String, String> values = new HashMap<>();
    for (String text : texts()) {
      values.putAll(Objects.requireNonNullElse(LocalMembers.keys(text), Map.of()));
      for (MatchResult each :
          OPTION.matcher(text.replaceAll("(?m)^\\s*#.*", "")).results().toList()) {
        String name = Objects.requireNonNullElse(each.group(1), each.group(2));
        values.put(name.toLowerCase(Locale.ROOT).replace('_', '-'), each.group(3));
      }
    }
    // systemd expands its specifiers and variables, and we do not.
    values.values().removeIf(value -> value.contains("%") || value.contains("$"));
    return StartSettings.ofFile(values);
  }

  /** Returns one of the {@link #files} or a directory above etcd's files, with its origin. */
  Argument changeable(Path path) {
    return ForeignFiles.isProtected(path)
        ? vouch(path, true)
        : new Untrusted(OneLine.of(path.toString()), "another user can change this path");
  }

  /** Returns the last value that root has set for a key in the unit or in a static pod. */
  Optional<Argument> account(String unitKey, String podKey) {
    Pattern setting =
        Pattern.compile("(?m)^(?:%s=| +%s: )(\\w[\\w.-]*)$".formatted(unitKey, podKey));
    List<String> texts = new ArrayList<>(texts());
    texts.addAll(read(Stream.of(RKE2_MANIFEST)));
    return values(setting, texts).reduce((_, last) -> last).map(Trusted::new);
  }

  /** Returns the fields of a user's line in /etc/passwd, given its name or its ID. */
  List<Argument> passwd(String user) {
    return read(Stream.of("/etc/passwd")).stream()
        .flatMap(String::lines)
        .map(line -> List.of(line.split(":", -1)))
        .filter(each -> each.size() > 3 && (each.get(0).equals(user) || each.get(2).equals(user)))
        .limit(1)
        .flatMap(List::stream)
        .<Argument>map(Trusted::new)
        .toList();
  }

  /** The kernel shows the path of an open file without its links. */
  private boolean has(Stream<String> configured, Path path) {
    return configured
        .map(finder::path)
        .anyMatch(
            each -> each.equals(path) || vouch(each, true).equals(new Trusted(path.toString())));
  }

  private static Argument vouch(Path path, boolean configured) {
    String text = OneLine.of(path.toString());
    try {
      return configured
          ? new Trusted(ForeignFiles.stable(path).toString())
          : new Untrusted(text, "no file that only root can change names this path");
    } catch (IOException foreign) {
      return new Untrusted(text, OneLine.of(String.valueOf(foreign.getMessage())));
    }
  }

  /**
   * Returns the content of those files with etcd's settings that only root can change. The last one
   * wins.
   */
  private List<String> texts() {
    return withUnit(read(finder.installedLayouts().map(finder::settingsFile)));
  }

  /** Appends the unit's files, and the files that any of them names. */
  private List<String> withUnit(List<String> first) {
    List<String> texts = new ArrayList<>(first);
    texts.addAll(read(UNIT_DIRECTORIES.reversed().stream().flatMap(this::unitFiles)));
    texts.addAll(read(values(ENVIRONMENT_FILE, texts)));
    texts.addAll(read(values(CONFIG_FILE, texts)));
    return texts;
  }

  private Stream<String> unitFiles(String directory) {
    String file = directory + unit + ".service";
    Stream<String> dropIns =
        Stream.ofNullable(finder.path(file + ".d").toFile().list())
            .flatMap(Stream::of)
            .filter(name -> name.endsWith(".conf"))
            .sorted();
    return Stream.concat(Stream.of(file), dropIns.map(name -> file + ".d/" + name));
  }

  private List<String> read(Stream<String> files) {
    return files
        .filter(file -> ForeignFiles.isProtected(finder.path(file)))
        .flatMap(file -> Stream.ofNullable(finder.text(file)))
        .toList();
  }

  private Stream<String> values(Pattern setting, List<String> texts) {
    return texts.stream()
        .flatMap(text -> setting.matcher(text).results())
        .map(each -> each.group(1).replace("%p", unit));
  }
}
