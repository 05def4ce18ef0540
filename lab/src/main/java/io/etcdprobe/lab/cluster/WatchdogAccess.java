package io.etcdprobe.lab.cluster;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Holds the endpoints and options that the monitoring tool under test needs to connect to the
 * cluster.
 *
 * @param endpoints the client URLs, which replace {@code {endpoints}} in the tool's command
 * @param options the certificate options and other required options, which replace {@code {access}}
 *     in the tool's command
 */
public record WatchdogAccess(List<String> endpoints, List<String> options) {

  private static final Pattern PLAIN = Pattern.compile("[A-Za-z0-9_./:,=@%+-]+");

  public WatchdogAccess {
    endpoints = List.copyOf(endpoints);
    options = List.copyOf(options);
  }

  /** Returns the shell command with its placeholders replaced by the endpoints and options. */
  public String fill(String command) {
    return command
        .replace("{endpoints}", String.join(",", endpoints))
        .replace(
            "{access}",
            options.stream().map(WatchdogAccess::quoted).collect(Collectors.joining(" ")));
  }

  private static String quoted(String word) {
    return PLAIN.matcher(word).matches() ? word : "'" + word.replace("'", "'\\''") + "'";
  }
}
