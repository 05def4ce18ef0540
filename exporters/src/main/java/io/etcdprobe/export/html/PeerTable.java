package io.etcdprobe.export.html;

import io.etcdprobe.core.common.latency.LatencyText;
import io.etcdprobe.core.finding.PeersReport;
import io.etcdprobe.export.text.Quantity;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The connections to the other members, with the kernel's figures. */
final class PeerTable {

  private static final String UNKNOWN = "\u2013";
  private static final List<String> FIGURES =
      List.of("Round trip", "Sent again", "Waiting", "Silent", "Silences over 2H / E", "MTU");

  private final Html html;

  private PeerTable(Html html) {
    this.html = html;
  }

  /** Writes the table; nothing if there are no peers. */
  static void render(Html html, PeersReport report) {
    if (report.paths().isEmpty() && report.unknown().isEmpty()) {
      return;
    }
    html.add("<section aria-labelledby='peers'><h2 id='peers'>Paths to its peers</h2>\n");
    if (report.unknown().isEmpty()) {
      new PeerTable(html).render(report.paths());
    } else {
      html.add("<p class='muted'>Not known: <bdi>{}</bdi>.</p>", report.unknown());
    }
    html.add("</section>\n");
  }

  private void render(List<PeersReport.Peer> peers) {
    html.add("<div class='card'><table class='members'><thead><tr><th scope='col'>Peer</th>");
    FIGURES.forEach(title -> html.add("<th scope='col' class='number'>{}</th>", title));
    html.add("</tr></thead><tbody>\n");
    peers.forEach(this::row);
    html.add(
        "</tbody></table></div><p class='muted note'>By the kernel's account of etcd's connections."
            + " Waiting: written and not acknowledged by the peer's host. Silent: since anything"
            + " came from the peer.</p>");
  }

  private void row(PeersReport.Peer peer) {
    html.add(
        "<tr><th scope='row'><bdi>{}</bdi><span class='under'>{}</span></th>",
        peer.name(),
        Quantity.count(peer.connections(), "connection", "connections"));
    Long timeout = peer.retransmissionTimeoutNanos();
    Integer segment = peer.segmentBytes();
    cell(0, time(peer.roundTripNanos()), "");
    cell(
        1,
        grouped(peer.resentSegments()) + " of " + grouped(peer.sentSegments()),
        timeout == null ? "" : "after " + time(timeout));
    cell(2, Quantity.bytes(peer.queuedBytes()), "");
    cell(3, time(peer.silentNanos()), "");
    cell(
        4,
        grouped(peer.silencesOverTwoHeartbeats()) + " / " + grouped(peer.silencesOverElection()),
        "");
    cell(5, number(peer.mtuBytes()), segment == null ? "" : "segments of " + segment);
    html.add("</tr>\n");
  }

  /**
   * @param figure its place in {@link #FIGURES}
   * @param under a remark below the value; empty for none
   */
  private void cell(int figure, String value, String under) {
    html.add("<td class='number' data-title='{}'><span>{}", FIGURES.get(figure), value);
    if (!under.isEmpty()) {
      html.add("<span class='under'>{}</span>", under);
    }
    html.add("</span></td>");
  }

  private static String grouped(long number) {
    return MachineCards.grouped(number);
  }

  private static String number(@Nullable Integer number) {
    return number == null ? UNKNOWN : number.toString();
  }

  private static String time(@Nullable Long nanos) {
    return nanos == null ? UNKNOWN : LatencyText.of(nanos);
  }
}
