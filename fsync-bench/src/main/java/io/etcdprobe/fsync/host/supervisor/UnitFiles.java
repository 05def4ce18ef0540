package io.etcdprobe.fsync.host.supervisor;

import io.etcdprobe.core.common.installation.FlagFile;
import io.etcdprobe.core.common.text.Argument.Untrusted;
import io.etcdprobe.fsync.host.facts.SmallFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The files of a systemd unit.
 *
 * @param files the unit's own file, and then its drop-ins. The list is empty if they are unknown
 */
record UnitFiles(List<FlagFile> files) {

  private static final Pattern CONFIG_FILE =
      Pattern.compile("(?m)^[^#\\n]*(?:--config-file[= ]+|ETCD_CONFIG_FILE=)\"?(/[\\w./@-]+)");
  private static final int MAX_BYTES = 256 << 10;

  /** Parses the output of systemctl cat. */
  static UnitFiles parse(String output) {
    return new UnitFiles(
        Stream.of(output.split("(?m)^# (?=/\\S*/systemd/\\S+$)"))
            .map(section -> section.split("\n", 2))
            .filter(parts -> parts.length == 2 && parts[0].startsWith("/"))
            .map(parts -> file(parts[0], parts[1]))
            .toList());
  }

  private static FlagFile file(String path, String text) {
    return new FlagFile(
        new Untrusted(path, "its owner was not checked"),
        FlagFile.Syntax.VARIABLES,
        text,
        Set.of());
  }

  private static Pattern assignment(String key) {
    return Pattern.compile("(?m)^[ \\t]*(" + key + ") *= *(\\S*)");
  }

  /** Returns the files that give a setting a value. */
  List<String> setting(String key) {
    return files.stream()
        .filter(file ->
            assignment(key)
                .matcher(file.text())
                .results()
                .anyMatch(line -> !line.group(2).isEmpty()))
        .map(file -> file.path().text())
        .toList();
  }

  /** Returns the assignments to the keys that match, each with only the first word of its value. */
  List<String> assignments(String keys) {
    List<String> all = new ArrayList<>();
    for (FlagFile file : files) {
      for (MatchResult line : assignment(keys).matcher(file.text()).results().toList()) {
        // An empty value clears a list, and these three are not lists.
        if (line.group(2).isEmpty() || keys.matches("User|Group|WorkingDirectory")) {
          all.clear();
        }
        if (!line.group(2).isEmpty()) {
          all.add(line.group(1) + "=" + line.group(2));
        }
      }
    }
    return all;
  }

  /** Returns all files that can set etcd's flags, without their values. The first one wins. */
  List<FlagFile> withFlags(Stream<String> environmentFiles) {
    List<FlagFile> all =
        Stream.concat(files.stream(), environmentFiles.flatMap(UnitFiles::read)).toList();
    Stream<String> configured =
        all.stream()
            .flatMap(file -> CONFIG_FILE.matcher(file.text()).results())
            .map(each -> each.group(1));
    return Stream.concat(all.stream(), configured.flatMap(UnitFiles::read))
        .map(FlagFile::withoutValues)
        .toList()
        .reversed();
  }

  private static Stream<FlagFile> read(String path) {
    return Stream.of(Path.of(path))
        .filter(Files::isRegularFile)
        .flatMap(each -> Stream.ofNullable(SmallFile.head(each, MAX_BYTES)))
        .map(text -> file(path, text));
  }
}
