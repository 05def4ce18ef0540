package io.etcdprobe.lab.bench.past;

import java.io.BufferedWriter;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Writes a synthetic Prometheus dump of three members that are scraped every 15s. It contains every
 * series from a real member's metrics page, with one sample per scrape.
 */
final class LongDump {

  private static final long BEGIN_SECONDS = 1_796_083_200;
  private static final int STEP_SECONDS = 15;
  private static final int MEMBERS = 3;

  private LongDump() {}

  /**
   * Writes a Prometheus dump that covers the given number of hours, and returns its size in bytes.
   */
  static long write(String clientUrl, Path file, int hours)
      throws IOException, InterruptedException {
    List<String> page = page(clientUrl);
    try (BufferedWriter out = Files.newBufferedWriter(file, StandardCharsets.UTF_8)) {
      for (String sample : page) {
        int space = sample.lastIndexOf(' ');
        String name = sample.substring(0, space);
        for (int member = 1; member <= MEMBERS; member++) {
          series(out, labelled(name, member), sample.substring(space + 1), hours);
        }
      }
      out.write("# EOF\n");
    }
    return Files.size(file);
  }

  private static void series(BufferedWriter out, String series, String value, int hours)
      throws IOException {
    long end = BEGIN_SECONDS + hours * 3600L;
    for (long second = BEGIN_SECONDS; second < end; second += STEP_SECONDS) {
      out.write(series);
      out.write(' ');
      out.write(value);
      out.write(' ');
      out.write(Long.toString(second));
      out.write(".123\n");
    }
  }

  private static String labelled(String name, int member) {
    String target = "instance=\"10.0.0." + member + ":2381\",job=\"etcd\"";
    return name.endsWith("}")
        ? name.substring(0, name.length() - 1) + "," + target + "}"
        : name + "{" + target + "}";
  }

  private static List<String> page(String clientUrl) throws IOException, InterruptedException {
    try (HttpClient http = HttpClient.newHttpClient()) {
      return http.send(
              HttpRequest.newBuilder(URI.create(clientUrl + "/metrics")).build(),
              HttpResponse.BodyHandlers.ofString())
          .body()
          .lines()
          .filter(line -> !line.startsWith("#"))
          .toList();
    }
  }
}
