package io.etcdprobe.core.common.installation;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The file that has a member's settings.
 *
 * @param path its absolute path
 * @param flags the names of the settings that it writes as flags, such as in {@code DAEMON_ARGS}
 * @param elsewhere the names of the flags that come from another place, such as the unit. etcd
 *     refuses to start if the file sets their variables too
 */
public record FlagFile(String path, Syntax syntax, Set<String> flags, Set<String> elsewhere) {

  /** How the file is written. */
  public enum Syntax {
    /** A pod manifest, with one flag per line. */
    MANIFEST,
    /** An environment file, with {@code ETCD_} variables. */
    VARIABLES,
    /** etcd's own configuration file. */
    YAML
  }

  public FlagFile {
    flags = Set.copyOf(flags);
    elsewhere = Set.copyOf(elsewhere);
  }

  /** Returns the command that makes the changes, or empty if they belong in another place. */
  Optional<List<String>> edit(List<Flag> changes) {
    if (changes.stream().anyMatch(flag -> elsewhere.contains(flag.name()))) {
      return Optional.empty();
    }
    List<Flag> set = changes.stream().filter(flag -> flag.value() != null).toList();
    List<String> scripts = new ArrayList<>();
    // sed appends first, because a deletion of the last line would skip the later scripts.
    switch (syntax) {
      case MANIFEST -> {
        changes.forEach(flag -> scripts.add("/--" + flag.name() + "(=|$)/d"));
        if (!set.isEmpty()) {
          scripts.add(
              set.stream()
                  .map(flag -> "\\n\\1" + flag.argument())
                  .collect(Collectors.joining("", "s|^( *- )etcd$|&", "|")));
        }
      }
      case VARIABLES -> {
        set.forEach(flag -> scripts.add("$a " + flag.variable() + "=" + flag.value()));
        for (Flag flag : changes) {
          scripts.add("/^" + flag.variable() + "=/d");
          if (flags.contains(flag.name())) {
            scripts.add("s/--" + flag.name() + "([= ][^- \"][^ \"]*)?( |\"|$)/\\2/");
          }
        }
      }
      case YAML -> {
        set.forEach(flag -> scripts.add("$a " + flag.name() + ": " + flag.value()));
        changes.forEach(flag -> scripts.add("/^" + flag.name() + ":/d"));
      }
    }
    List<String> command = new ArrayList<>(List.of("sudo", "sed", "-i", "-E"));
    scripts.forEach(script -> command.addAll(List.of("-e", script)));
    command.add(path);
    return Optional.of(command);
  }
}
