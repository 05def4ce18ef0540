package io.etcdprobe.lab.bench.fleet;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Replays a metrics page that was recorded from a real member. The counters increase over time, and
 * the member IDs are replaced with the IDs of a simulated cluster.
 */
final class ReplayedPage {

  /**
   * Matches the counters that increase in a healthy cluster. All other metrics, such as error
   * counts, keep their recorded values.
   */
  private static final Pattern GROWS =
      Pattern.compile(
          "(etcd_disk_(wal_fsync|backend_commit)_duration_seconds"
              + "|etcd_network_peer_round_trip_time_seconds"
              + "|etcd_network_(client_grpc|peer)_(sent|received)_bytes_total"
              + "|etcd_server_proposals_(committed|applied)_total"
              + "|grpc_server_(started|msg_received|msg_sent)_total"
              + "|process_cpu_seconds_total|go_memstats_(mallocs|frees)_total).*");

  private static final Pattern SAMPLE = Pattern.compile("([a-z_]+)(\\{.*\\})? ([0-9.e+-]+)");
  private static final Pattern MEMBER = Pattern.compile("[0-9a-f]{14,16}");

  /**
   * The simulated duration of one Raft proposal, in seconds. Each proposal adds it to the {@code
   * _sum} series of a histogram.
   */
  private static final double EVENT_SECONDS = 0.0004;

  /**
   * The metric that counts the bytes of received keep-alive messages ("link heartbeats"). etcd
   * peers send these messages to keep their streams open. The messages have no sender ID, so the
   * label is {@code From="0"}.
   */
  private static final String LINK_HEARTBEATS =
      "etcd_network_peer_received_bytes_total{From=\"0\"}";

  /**
   * The bytes that a member receives in one round of etcd's keep-alive messages ("link
   * heartbeats"). The member has two peers, with two streams per peer, and each message has 30
   * bytes.
   */
  private static final int LINK_HEARTBEAT_BYTES = 2 * 2 * 30;

  private static final double LINK_HEARTBEAT_SECONDS = 5.0 / 3;

  private sealed interface Part {}

  private static final class Text implements Part {
    private final byte[] bytes;

    Text(String text) {
      bytes = text.getBytes(StandardCharsets.UTF_8);
    }
  }

  private record Member(String id) implements Part {}

  private record Count(long base) implements Part {}

  private record LinkBytes(long base) implements Part {}

  private record Sum(double base) implements Part {}

  private final List<Part> parts = new ArrayList<>();

  /** Parses a recorded metrics page. */
  ReplayedPage(Path file) throws IOException {
    for (String each : Files.readAllLines(file)) {
      // Mark all peers as active, because the pages were recorded while one member was stopped.
      String line = each.replaceFirst("^(etcd_network_active_peers\\{.*) 0$", "$1 1") + "\n";
      Matcher sample = SAMPLE.matcher(line.strip());
      boolean moves =
          sample.matches()
              && GROWS.matcher(sample.group(1)).matches()
              && !sample.group(3).equals("0");
      String number = moves ? sample.group(3) : "";
      names(line.substring(0, line.length() - (moves ? number.length() + 1 : 0)));
      if (moves) {
        boolean whole = !sample.group(1).endsWith("_sum") && number.matches("[0-9]+");
        if (line.startsWith(LINK_HEARTBEATS)) {
          parts.add(new LinkBytes(Long.parseLong(number)));
        } else {
          parts.add(
              whole ? new Count(Long.parseLong(number)) : new Sum(Double.parseDouble(number)));
        }
        parts.add(new Text("\n"));
      }
    }
  }

  private void names(String text) {
    Matcher member = MEMBER.matcher(text);
    int at = 0;
    while (member.find()) {
      parts.add(new Text(text.substring(at, member.start())));
      parts.add(new Member(member.group()));
      at = member.end();
    }
    parts.add(new Text(text.substring(at)));
  }

  /**
   * Renders the metrics page with the current counter values.
   *
   * @param ids maps each member ID in the recorded page to the ID of a simulated member
   * @param events the number of simulated Raft proposals so far. It is added to the counters that
   *     must increase over time.
   */
  byte[] now(Map<String, String> ids, long events) {
    ByteArrayOutputStream page = new ByteArrayOutputStream(200_000);
    long heartbeats =
        (long) (events / LINK_HEARTBEAT_SECONDS / ReplayedMembers.PROPOSALS_PER_SECOND);
    for (Part part : parts) {
      byte[] bytes =
          switch (part) {
            case Text text -> text.bytes;
            case Member member ->
                ids.getOrDefault(member.id, member.id).getBytes(StandardCharsets.US_ASCII);
            case Count count ->
                Long.toString(count.base + events).getBytes(StandardCharsets.US_ASCII);
            case LinkBytes link ->
                Long.toString(link.base + heartbeats * LINK_HEARTBEAT_BYTES)
                    .getBytes(StandardCharsets.US_ASCII);
            case Sum sum ->
                Double.toString(sum.base + events * EVENT_SECONDS)
                    .getBytes(StandardCharsets.US_ASCII);
          };
      page.write(bytes, 0, bytes.length);
    }
    return page.toByteArray();
  }
}
