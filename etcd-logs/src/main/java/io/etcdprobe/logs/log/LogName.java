package io.etcdprobe.logs.log;

import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What the path of a log file says about where the log came from.
 *
 * @param key identifies the log. All rotated files of one log have the same key.
 * @param label the pod or node named in the path. A file name that looks like a host name also
 *     counts. Empty if there is none.
 * @param directory the nearest parent directory with a distinctive name; empty if there is none.
 *     Names such as {@code var} and {@code log} are skipped.
 * @param file the file name without rotation and compression suffixes
 * @param program the program that wrote the log
 */
record LogName(String key, String label, String directory, String file, Program program) {

  /**
   * Only this many trailing characters of a path are matched, because paths in archives can have
   * any length.
   */
  private static final int MAX_PATH_LENGTH = 1_000;

  private static final Pattern COMPRESSED = Pattern.compile("\\.(gz|zst|xz)$");

  /**
   * Matches the suffix of a rotated log file. This is a number after {@code .log}, a date, or the
   * word "previous" or "exited". Other trailing numbers do not match, because they may identify a
   * member.
   */
  private static final Pattern ROTATED =
      Pattern.compile(
          "(?<=\\.log|syslog|messages)\\.\\d{1,4}$|[-._]\\d{8}([-T_.]?\\d{4,6})?$"
              + "|[-._]\\d{4}-\\d{2}-\\d{2}([-T_]\\d{2}[-:]\\d{2}([-:]\\d{2}([.]\\d+)?)?)?Z?(?=(\\.log)?$)"
              + "|[-.](previous|exited)(?=(\\.log|\\.txt)?$)");

  /**
   * Patterns for the paths where log collectors put the log of a container or service. The regex
   * group {@code log} is the same for all files of one log. The group {@code where} is the pod or
   * node.
   */
  private static final List<Pattern> CONTAINERS =
      Stream.of(
              // The paths under /var/log/pods. A sosreport and "kind export logs" use the same
              // layout.
              "[^_/]+_(?<where>[^_/]+)_[0-9a-f-]{32,36}/(?<program>[^/]+))/\\d+\\.log",
              // The paths under /var/log/containers.
              "(?<where>[^_/]+)_[^_/]+_(?<program>[^/]+))-[0-9a-f]{64}\\.log",
              // The paths in a bundle from "openshift-install gather bootstrap".
              "(?:control-plane/|(?=bootstrap/))(?<where>[^/]+)/containers/(?<program>[^_/]+))"
                  + "-[0-9a-f]{64}\\.log",
              // The paths in an OpenShift must-gather bundle.
              "(?<where>[^/]+)/(?<program>[^/]+)/\\k<program>/logs)/(?:rotated/)?[^/]+\\.log",
              // The paths in a bundle from "talosctl support".
              "(?<where>[^/]*[^/.])/(?:service-logs|kubernetes-logs/[^/]+)/(?<program>[^/]+))\\.log",
              // The paths in a result archive from Sonobuoy.
              "podlogs/[^/]+/(?<where>[^/]+)/logs/(?<program>[^/]+))\\.txt",
              // The paths from Rancher's log collector for k3s and RKE2. There is one file for each
              // pod.
              "podlogs/(?:kube-system-)?(?<where>(?<program>[^/]+)))")
          .map(layout -> Pattern.compile("(?<log>(?:.*/)?" + layout))
          .toList();

  /**
   * Patterns that find the node name in the top directory of a support bundle. sosreport and
   * Rancher's log collector create one such bundle per node.
   */
  private static final List<Pattern> NODES =
      List.of(
          Pattern.compile(
              "(?:.*/)?sosreport-([^/]+?)(?:-\\d{7,})?-\\d{4}-\\d\\d-\\d\\d-[a-z]{7}/.*"),
          Pattern.compile("(?:.*/)?([^/]+)-\\d{4}-\\d\\d-\\d\\d_\\d\\d_\\d\\d_\\d\\d/.*"));

  /**
   * Matches container log files such as {@code 0.log} and {@code previous.log}. A container gets a
   * new file at each restart. This pattern is used only if the path has no known directory layout.
   */
  private static final Pattern RESTART =
      Pattern.compile("(\\d+|current|previous)(\\.insecure)?\\.log");

  /**
   * Matches YAML manifests. They are not logs, although a pod's status can quote its last log
   * lines.
   */
  static final Pattern MANIFEST = Pattern.compile(".*\\.ya?ml");

  private static final Pattern EXTENSION = Pattern.compile("\\.(log|txt|out|jsonl?|[ct]sv)$");

  /**
   * Matches the words that users put next to a host name in a file name. Examples are "etcd" in
   * {@code m1-etcd.log} and "dmesg" in {@code dmesg-m1.txt}.
   */
  private static final Pattern CONTENT =
      Pattern.compile(
          "^(dmesg|journal|logs?)[-_.]|([-_.](logs?|journal|dmesg|etcd|k3s|rke2)){1,3}$");

  /**
   * Matches text that looks like a host: an IP address, or a name that contains a number. The name
   * does not match if its number is a date, container ID, file counter or issue number.
   */
  private static final Pattern HOST =
      Pattern.compile(
          "(?i)(?!crictl_|(?:paste|logs?|file|out|output|part|dump|export|excerpt|snippet|attachment|tmp"
              + "|issue|case|ticket|incident|error)[-_.]?\\d+$|(?:k[038]s|rke2)\\D*$|.*\\d{6}|[a-z]+\\d{4,}$)"
              + "[a-z][a-z_.-]*\\d[\\w.-]*|\\d+(?:\\.\\d+){3}");

  /** Names of directories and files that are the same on every node. */
  private static final Set<String> GENERIC =
      Set.of(
          "",
          ".",
          "..",
          "0",
          "var",
          "tmp",
          "log",
          "logs",
          "etcd",
          "containers",
          "pods",
          "sos_commands",
          "crio",
          "messages",
          "syslog");

  /** Parses a path, which should include all known parent directories. */
  static LogName of(String path) {
    String key = ROTATED.matcher(COMPRESSED.matcher(path).replaceFirst("")).replaceFirst("");
    int cut = Math.max(0, key.length() - MAX_PATH_LENGTH);
    String end = key.substring(cut);
    for (Pattern layout : CONTAINERS) {
      Matcher found = layout.matcher(end);
      if (found.matches()) {
        String program = found.group("program");
        return new LogName(
            key.substring(0, cut + found.end("log")),
            found.group("where"),
            "",
            program,
            Program.named(program));
      }
    }
    int slash = end.lastIndexOf('/');
    String file = end.substring(slash + 1);
    String directory = directory(end.substring(0, slash + 1));
    if (slash > 0 && RESTART.matcher(file).matches()) {
      return new LogName(key.substring(0, cut + slash), "", directory, "0.log", Program.UNKNOWN);
    }
    Program program = MANIFEST.matcher(file).matches() ? Program.OTHER : Program.named(stem(file));
    // A file named etcd.log may combine the logs of several members, so treat its program as
    // unknown.
    return new LogName(
        key,
        label(end, file),
        directory,
        file,
        program == Program.ETCD ? Program.UNKNOWN : program);
  }

  private static String label(String path, String file) {
    for (Pattern layout : NODES) {
      Matcher node = layout.matcher(path);
      if (node.matches()) {
        return node.group(1);
      }
    }
    String host = CONTENT.matcher(stem(file)).replaceAll("");
    return HOST.matcher(host).matches() ? host : "";
  }

  private static String stem(String file) {
    return EXTENSION.matcher(file).replaceFirst("");
  }

  private static String directory(String directories) {
    return Stream.of(directories.split("/", -1))
        .filter(each -> !GENERIC.contains(each))
        .reduce((outer, inner) -> inner)
        .orElse("");
  }

  /**
   * Returns a short name that distinguishes this log from others. It is used when a tool has put
   * the log's path before each line.
   */
  String shortName() {
    if (!label.isEmpty()) {
      return label;
    }
    return GENERIC.contains(stem(file)) ? directory : stem(file);
  }
}
