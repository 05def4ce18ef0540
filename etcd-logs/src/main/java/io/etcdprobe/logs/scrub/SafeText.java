package io.etcdprobe.logs.scrub;

import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Decides which flags, log fields and parts of keys may leave the machine. */
public final class SafeText {

  /** Stands for anything that was removed. */
  public static final String HIDDEN = "*";

  /** Matches the flags and log fields whose values are safe. All other values are hidden. */
  private static final Pattern SAFE =
      Pattern.compile(
          // The parts of a log line.
          "level|ts|logger|caller|msg|error|errors|output|reason|stacktrace|prefix|method|signal|status|suffix|traffic|response"
              + " type|round-tripper-name|alarm|from|to|start|end|operation"
              // Members and their addresses.
              + "|name|initial-cluster(-state)?|local-member-attributes|(remote-peer-)?server-name|dns-names|remote"
              + "|host|url|endpoint|(.*-)?(urls|addr|address|addresses)"
              + "|(.*-)?(member|peer|cluster|leader|server)-id(-.*)?"
              // Files, versions and modes.
              + "|path|(.*-)?(dir|file|version|type|mode)|go-(os|arch)|git-sha|log(-level|-outputs)"
              + "|log-format|metrics|feature-gates|cipher-suites|v2-deprecation"
              // Quantities.
              + "|took|rtt|time spent|clock-drift|(.*[- ])?(interval|timeout|duration|time|period"
              + "|retention|ttl|size|size-in-use|bytes|count|limit|ops|cost|wals|snapshots|streams"
              + "|entries|threshold)");

  /** Matches the start of a key that names a built-in Kubernetes resource type. */
  private static final Pattern RESOURCE =
      Pattern.compile(
          "(/registry/|/kubernetes\\.io/)?(configmaps|controllerrevisions|cronjobs|daemonsets"
              + "|deployments|endpoints|endpointslices|events|jobs|leases|masterleases|minions"
              + "|namespaces|nodes|persistentvolumeclaims|persistentvolumes|pods|replicasets"
              + "|rolebindings|roles|secrets|serviceaccounts|services|statefulsets)/");

  private static final String WORD = "[^\\s\"',;)\\]]+";

  /**
   * Finds what should not be in an error message. Group 1 is kept, and the rest is hidden.
   *
   * @param marker a text that every match contains, which is much faster to search for
   */
  private record Rule(String marker, Pattern pattern) {
    Rule(String marker, String regex) {
      this(marker, Pattern.compile(regex));
    }
  }

  private static final List<Rule> RULES =
      List.of(
          new Rule("@", "(://)[^\\s/]+(?=@)"),
          // The path of a discovery URL is a token.
          new Rule(
              "://",
              "(://(?!etcd\\.io/|github\\.com/)[^\\s\"'/,]+[/?])"
                  + "(?!(?:version|members|health|metrics|debug/vars|raft/\\S*)(?![\\w/?-]))"
                  + WORD),
          new Rule(":", "(\\b(?:key|range_end|range_begin|value|username|password):\\\\*[\"']).*"),
          new Rule("/registry/", "((?<![\\w.])/registry/)(?!\\w+/\\*)" + WORD),
          new Rule(".io/", "((?<![\\w./])/(?:kubernetes|openshift)\\.io/)(?!\\w+/\\*)" + WORD),
          new Rule("/v2/", "(/v2/(?:keys|auth)/)" + WORD),
          new Rule("Key ", "(Key (?:not found|already exists) \\()" + WORD),
          new Rule("secrets/", "(secrets/)" + WORD),
          new Rule("ecret", "([Ss]ecrets? \\\\*[\"'])[^\"'\\\\]+"),
          new Rule("keyIndex ", "(keyIndex ).+"),
          new Rule("(hex)", "(\\(hex\\))\\p{XDigit}+"),
          new Rule(" user ", "((?:for|to|the|as) user )" + WORD),
          new Rule("ETCDCTL_USER=", "(ETCDCTL_USER=)" + WORD),
          new Rule("token", "(token: ?)" + WORD),
          new Rule("not a valid flag", "(').*(?=' is not a valid flag)"));

  /** Matches an option with its value, as a flag, as a variable, or in an error of Go's parser. */
  private static final Pattern OPTION =
      Pattern.compile(
          "(?:--|\\bETCD_)(?<name>[\\w-]+)=(?<value>\\S+)"
              + "|value \\\\*[\"'](?<refused>.*)[\"'] for (?:flag -+|ETCD_)(?<by>[\\w-]+)");

  private SafeText() {}

  /** Returns the value of a flag or a log field if it is safe, and {@link #HIDDEN} otherwise. */
  public static String value(String name, String value) {
    return isSafe(name) || value.isEmpty() || value.equals("true") || value.equals("false")
        ? text(value)
        : HIDDEN;
  }

  static boolean isSafe(String name) {
    return SAFE.matcher(name).matches();
  }

  /** Returns only the resource type of a key, such as {@code pods/*}, or {@code hidden/*}. */
  public static String key(String key) {
    return resource(key) + HIDDEN;
  }

  static String resource(String key) {
    Matcher resource = RESOURCE.matcher(key);
    return resource.lookingAt() ? resource.group() : "hidden/";
  }

  /**
   * Hides the keys and credentials that errors are known to quote. Use it only for text that is not
   * expected to have any, because it cannot recognize an arbitrary key.
   */
  public static String text(String text) {
    String safe = text;
    for (Rule rule : RULES) {
      if (safe.contains(rule.marker)) {
        safe = rule.pattern.matcher(safe).replaceAll("$1" + HIDDEN);
      }
    }
    return safe.contains("--") || safe.contains("ETCD_") || safe.contains(" for flag ")
        ? OPTION.matcher(safe).replaceAll(found -> Matcher.quoteReplacement(option(found)))
        : safe;
  }

  private static String option(MatchResult found) {
    boolean refused = found.group("name") == null;
    String name = found.group(refused ? "by" : "name");
    String group = refused ? "refused" : "value";
    // The flags of etcdctl and journalctl are in the commands that etcd-probe suggests.
    String flag = name.toLowerCase(Locale.ROOT).replace('_', '-');
    if (isSafe(flag) || flag.matches("endpoints|cacert|cert|key|since|format|write-out")) {
      return found.group();
    }
    return found.group().substring(0, found.start(group) - found.start())
        + value(flag, found.group(group))
        + found.group().substring(found.end(group) - found.start());
  }
}
