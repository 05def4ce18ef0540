package io.etcdprobe.core.common.installation;

import io.etcdprobe.core.common.text.Argument;
import io.etcdprobe.core.common.text.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The file that has a member's settings.
 *
 * @param path its absolute path
 * @param text its content, which may have credentials
 * @param elsewhere the names of the flags that come from another place, such as the unit. etcd
 *     refuses to start if the file sets their variables too
 */
public record FlagFile(Argument path, Syntax syntax, String text, Set<String> elsewhere) {

  /**
   * Matches a flag's or variable's name, the program in a manifest, or a word of any other text.
   */
  private static final Pattern NAME_OR_VALUE =
      Pattern.compile(
          "(?m)^ *- (?:etcd$)?|^[ #]*[a-z][a-z0-9-]*:(?!\\S)|--[a-z][a-z0-9-]*(?:=|(?![^\\s\"]))"
              + "|[A-Z_]+ARGS=|Environment=|ETCD_[A-Z_]+=|#|(?<value>[^\\s\"]+)");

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

    elsewhere = Set.copyOf(elsewhere);
  }

  /**
   * Returns a copy that has only the names and the layout, which is all that an edit depends on.
   */
  public FlagFile withoutValues() {
    String names =
        NAME_OR_VALUE.matcher(text).replaceAll(part -> part.group("value") == null ? "$0" : "*");
    return new FlagFile(path, syntax, names, elsewhere);
  }

  /** Returns the last line that sets a flag, such as "line 7 (ETCD_NAME)", if there is one. */
  public Optional<String> line(String flag) {
    String variable = new Flag(flag, null).variable();
    return Pattern.compile(
            "(?m)^(?:[^#\\n]*(--%1$s|\\b%2$s)(?![\\w-])|%1$s:)".formatted(flag, variable))
        .matcher(text)
        .results()
        .reduce((_, last) -> last)
        .map(found ->
            "line %d (%s)"
                .formatted(
                    text.substring(0, found.end()).lines().count(),
                    Objects.requireNonNullElse(found.group(1), flag)));
  }

  /** Returns whether a change belongs in another place. */
  boolean overridden(List<Flag> changes) {
    return changes.stream().anyMatch(flag -> elsewhere.contains(flag.name()));
  }

  /**
   * Adds the command that makes the changes. Returns empty if the file is written in a way that the
   * command does not expect, because sed would then succeed with a part of the changes.
   */
  Optional<Step> edit(Step empty, List<Flag> changes) {
    if (overridden(changes)
        || text.isBlank()
        || (syntax == Syntax.MANIFEST && count("^ *- etcd$") != 1)
        || !changes.stream().allMatch(this::findsAll)) {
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
          if (count(asFlag(flag)) > 0) {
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
    return Optional.of(empty.withCommand(command).value(path, "FILE"));
  }

  /** Adds the command that removes the limits from a manifest, if it has one container. */
  Optional<Step> removeLimits(Step empty) {
    Matcher limits = Pattern.compile("(?m)^( +)limits:").matcher(text);
    if (count("^ +resources:") != 1 || !limits.find()) {
      return Optional.empty();
    }
    int indent = limits.group(1).length();
    String script =
        "/^ +limits:/,/^ {0,%d}[^ #]/{/^ +limits:|^ {%d}/d}".formatted(indent, indent + 1);
    return Optional.of(
        empty.withCommand(List.of("sudo", "sed", "-i", "-E", script)).value(path, "FILE"));
  }

  /** Returns whether the scripts match each line that has a setting, and one that is removed. */
  private boolean findsAll(Flag flag) {
    String name = flag.name();
    long all =
        count(
            switch (syntax) {
              case MANIFEST -> asFlag(flag);
              case VARIABLES -> asFlag(flag) + "|^[^#\\n]*\\b" + flag.variable() + "\\b";
              case YAML -> "^[^#\\n]*(?<![\\w-])" + name + "\\W*:";
            });
    long matched =
        count(
            switch (syntax) {
              // A value on the next line would stay behind.
              case MANIFEST -> "^ *- --" + name + "(=.*$|$(?!\\n *- (?!--)))";
              case VARIABLES -> asFlag(flag) + "|^" + flag.variable() + "=";
              case YAML -> "^" + name + ":";
            });
    return matched == all && (all > 0 || flag.value() != null);
  }

  private static String asFlag(Flag flag) {
    return "^[^#\\n]*--" + flag.name() + "(?![\\w-])";
  }

  private long count(String regex) {
    return Pattern.compile(regex, Pattern.MULTILINE).matcher(text).results().count();
  }

  @Override
  public String toString() {
    return path.text();
  }
}
