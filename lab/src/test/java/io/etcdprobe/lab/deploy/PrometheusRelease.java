package io.etcdprobe.lab.deploy;

import io.etcdprobe.testing.Require;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A Prometheus installation on this machine. It is either on the PATH or in a directory listed in
 * {@code ETCD_PROBE_PROMETHEUS_DIRS} (see docs/development/build.md).
 *
 * @param version the version that Prometheus reports, such as 2.42.0
 * @param prometheus the server executable
 * @param promtool the promtool executable of the same release
 */
public record PrometheusRelease(String version, String prometheus, String promtool) {

  private static final String VARIABLE = "ETCD_PROBE_PROMETHEUS_DIRS";
  private static final Pattern VERSION = Pattern.compile("version (\\d+[.\\d]*)");

  /** Returns all available Prometheus installations. At least one is required. */
  public static List<PrometheusRelease> all() throws Exception {
    List<PrometheusRelease> releases = new ArrayList<>();
    if (Require.onPath("prometheus") && Require.onPath("promtool")) {
      releases.add(of("prometheus", "promtool"));
    }
    for (String directory :
        Optional.ofNullable(System.getenv(VARIABLE)).orElse("").split(":", -1)) {
      if (directory.isEmpty()) {
        continue;
      }
      for (Path place :
          List.of(Path.of(directory), Path.of(directory, "bin"), Path.of(directory, "usr/bin"))) {
        if (Files.isExecutable(place.resolve("prometheus"))
            && Files.isExecutable(place.resolve("promtool"))) {
          releases.add(
              of(place.resolve("prometheus").toString(), place.resolve("promtool").toString()));
          break;
        }
      }
    }
    Require.that(!releases.isEmpty(), " prometheus and promtool");
    return releases;
  }

  private static PrometheusRelease of(String prometheus, String promtool) throws Exception {
    String output = Tool.run(prometheus, "--version").output();
    Matcher version = VERSION.matcher(output);
    if (!version.find()) {
      throw new IllegalStateException(prometheus + " tells no version: " + output);
    }
    return new PrometheusRelease(version.group(1), prometheus, promtool);
  }

  @Override
  public String toString() {
    return "Prometheus " + version;
  }
}
