package io.etcdprobe.core.incident.event;

import static java.util.regex.Pattern.CASE_INSENSITIVE;

import io.etcdprobe.core.common.installation.FlagFile;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.common.text.WordList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Turns etcd's refusal of a flag into the change that lets it start. */
public final class FlagError {

  private static final Pattern UNKNOWN =
      Pattern.compile("flag provided but not defined: --?([a-z0-9-]+)(?!\\S)");

  /** Matches the errors of Go's flag package and of etcd's pkg/flags. */
  private static final Pattern INVALID =
      Pattern.compile(
          "invalid (?:boolean )?value \\\\?[\"']([^\"'\\\\]*)\\\\?[\"'] for (?:(?:flag"
              + " )?-|ETCD_)([\\w-]+)");

  private static final Pattern SIZE =
      Pattern.compile("(\\d{1,6}) ?([KMG])(i?)B?", CASE_INSENSITIVE);

  /** The flags without which a member would start with another identity, address or security. */
  private static final Pattern ESSENTIAL =
      Pattern.compile(
          ".*(url|cluster|name|dir|cert|tls|auth|cipher|key|ca-file|crl|allowed|cors|whitelist|config|discovery|bcrypt).*");

  private static final Pattern NAME =
      Pattern.compile("(?<![\\w-])(?:--?|ETCD_|configYAML\\.(?:Config\\.)?)([a-zA-Z][\\w-]*)");

  private static final Set<String> TIMING = Set.of("heartbeat-interval", "election-timeout");

  private FlagError() {}

  /** Returns the flags that an error names and that a file sets. */
  public static List<String> flags(String error, FlagFile file) {
    return NAME.matcher(error)
        .results()
        .map(name -> name.group(1).toLowerCase(Locale.ROOT).replace('_', '-'))
        .distinct()
        .filter(flag -> file.line(flag).isPresent())
        .toList();
  }

  /**
   * Adds the lines of a file that set the flags in an error.
   *
   * @param advice the meaning of the error, followed by its fix
   */
  public static List<Step> inFile(String error, FlagFile file, List<Step> advice) {
    List<String> flags = flags(error, file);
    String lines = WordList.of(flags.stream().flatMap(flag -> file.line(flag).stream()).toList());
    // The two defaults fit each other.
    boolean oneTiming = flags.size() == 1 && TIMING.contains(flags.getFirst());
    return Step.concat(
        List.of(
            advice.getFirst(),
            Step.of("See " + Step.name(file.path().text()) + ", " + lines + ".")),
        oneTiming
            ? List.of(
                Step.changeFlags(
                        "Use the value of the other members, or the default",
                        null,
                        List.of("--" + flags.getFirst()))
                    .as(Step.Action.FIX_FLAGS))
            : advice.subList(1, advice.size()));
  }

  /**
   * Returns the steps for an error that names a flag. Returns none for another error, and if only
   * the operator knows the right value.
   */
  public static List<Step> steps(String error, String member) {
    Matcher unknown = UNKNOWN.matcher(error);
    if (unknown.find()) {
      return remove(
          "Unless it is a typo that you can correct, remove it", unknown.group(1), member);
    }
    Matcher invalid = INVALID.matcher(error);
    if (!invalid.find()) {
      return List.of();
    }
    String name = invalid.group(2).toLowerCase(Locale.ROOT).replace('_', '-');
    Matcher size = SIZE.matcher(invalid.group(1));
    if (!name.endsWith("-bytes") || !size.matches()) {
      return remove("Correct it, or use the default", name, member);
    }
    int power = 1 + "KMG".indexOf(size.group(2).toUpperCase(Locale.ROOT));
    long bytes =
        Long.parseLong(size.group(1))
            * (long) Math.pow(size.group(3).isEmpty() ? 1000 : 1024, power);
    return List.of(
        Step.changeFlags("Give the size in bytes", member, List.of("--" + name + "=" + bytes))
            .as(Step.Action.FIX_FLAGS));
  }

  private static List<Step> remove(String text, String name, String member) {
    return ESSENTIAL.matcher(name).matches()
        ? List.of()
        : List.of(Step.changeFlags(text, member, List.of("--" + name)).as(Step.Action.FIX_FLAGS));
  }
}
