package io.etcdprobe.export.server;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.etcdprobe.core.watch.fleet.FleetReport;
import io.etcdprobe.core.watch.fleet.FleetSummary;
import io.etcdprobe.core.watch.history.ClusterHistory;
import io.etcdprobe.core.watch.sidecar.SelfReading;
import io.etcdprobe.export.FleetReports;
import io.etcdprobe.export.Heatmaps;
import io.etcdprobe.export.Histories;
import io.etcdprobe.export.html.FleetPage;
import io.etcdprobe.export.json.DocumentType;
import io.etcdprobe.export.json.Schemas;
import io.etcdprobe.export.prometheus.FleetMetrics;
import java.io.ByteArrayOutputStream;
import java.net.http.HttpResponse;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

class FleetPagesTest {

  private static final int CLUSTERS = 333;
  private static final FleetReport REPORT = FleetReports.of(CLUSTERS);
  private static final ClusterHistory TROUBLED = Histories.troubled();

  private static HttpListener listener;

  @BeforeAll
  static void open() throws ListenException {
    SelfReading self = new SelfReading(0, 1, 1, 1, 1, 0, 1, 1, 1, null, 1.0);
    listener =
        HttpListener.start(
            new ListenOptions("127.0.0.1", 0, null),
            new FleetMetrics(() -> REPORT, () -> self, "1", "r"),
            () -> REPORT,
            name -> name.equals("c1") ? Heatmaps.members() : null,
            name -> name.equals("c1") ? TROUBLED : new ClusterHistory());
  }

  @AfterAll
  static void close() {
    listener.close();
  }

  @Test
  void listsAllClustersWorstFirstWithLinks() throws Exception {
    HttpResponse<String> page = Listeners.get(listener, "/");

    assertThat(page.statusCode()).isEqualTo(200);
    assertThat(page.headers().firstValue("content-security-policy").orElse(""))
        .contains("default-src 'none'")
        .contains("form-action 'self'");
    assertThat(page.body().split("<tr>")).hasSize(1 + 1 + CLUSTERS);
    assertThat(page.body().indexOf("cluster?name=c1\""))
        .isPositive()
        .isLessThan(page.body().indexOf("cluster?name=c0\""));
    assertThat(page.body())
        .contains("<title>CRITICAL: c1, m1: disk stalls</title>", "<b>331</b> OK")
        .contains(">CRITICAL</span></td>", ">OK</span></td>")
        .containsOnlyOnce("aria-label=\"CRITICAL for 1m\"");
  }

  @Test
  void servesTheRunbookThatFindingsLinkTo() throws Exception {
    assertThat(Listeners.get(listener, "/cluster?name=c1").body())
        .contains("href=\"runbook#disk-stall\"");
    assertThat(Listeners.get(listener, "/runbook").body()).contains("<h3 id=\"disk-stall\">");
  }

  @Test
  void showsTheLeastHeadroomAndItsMember() {
    FleetReport report = FleetReports.nearMiss();

    assertThat(new FleetPage(report, name -> new ClusterHistory(), "", FleetReports.NOW).render())
        .containsPattern("(?s)>c3<.*>30%<.*>m2<.*>c0<.*>c2<.*99%");
  }

  @Test
  void namesTheProcessThatSlowsAMember() throws Exception {
    FleetReport report = FleetReports.disturbed();
    String user = "tar (backup.service) wrote 31 MB/s to the same device, 94% of the total";

    assertThat(new FleetPage(report, name -> new ClusterHistory(), "", FleetReports.NOW).render())
        .contains("while " + user);
    assertThat(
            new FleetPage(report, name -> new ClusterHistory(), "backup.service", FleetReports.NOW)
                .render())
        .contains(user);
    ByteArrayOutputStream json = new ByteArrayOutputStream();
    DocumentType.FLEET.write(FleetSummary.of(report), json);
    assertThat(
            new ObjectMapper()
                .readTree(json.toByteArray())
                .at("/clusters/0/findings/0/culprit/contributors/0/unit")
                .asText())
        .isEqualTo("backup.service");
  }

  @Test
  void findsClustersThatMatchAllSearchWords() throws Exception {
    assertThat(Listeners.get(listener, "/?q=DISK+stalls").body().split("cluster\\?name="))
        .hasSize(2);
    assertThat(Listeners.get(listener, "/?q=m2.c17%3A").body().split("cluster\\?name=")).hasSize(2);
    assertThat(Listeners.get(listener, "/?q=%22%3E%3Cscript%3E").body())
        .contains("No cluster matches this search.")
        .containsOnlyOnce("<script>");
  }

  @Test
  void showsTheDetailsOfOneCluster() throws Exception {
    assertThat(Listeners.get(listener, "/cluster?name=c1").body())
        .contains("an fdatasync took 1.2s")
        .contains("http://m3.c1:2379")
        .contains("fdatasync, last 24 hours", "from the metrics of all members");
    assertThat(Listeners.get(listener, "/cluster?name=c2").body()).contains("No report yet.");
    assertThat(Listeners.get(listener, "/cluster?name=nobody").statusCode()).isEqualTo(404);
  }

  @Test
  void exportsOnlyAFewDozenMetricSeriesPerCluster() throws Exception {
    String page = Listeners.get(listener, "/metrics").body();

    assertThat(page)
        .contains(
            "etcd_probe_finding_severity{cluster=\"c1\",member=\"m1\",cause=\"disk-stall\",} 3.0\n")
        .contains("etcd_probe_status{cluster=\"c2\",status=\"unknown\",} 1.0\n")
        .contains("etcd_probe_cluster_labels{cluster=\"c9\",label_region=\"us\",} 1.0\n");
    assertThat(page.lines().filter(line -> line.contains("cluster=\"c7\""))).hasSizeLessThan(45);
  }

  @Test
  void servesClustersAsJson() throws Exception {
    JsonNode all = new ObjectMapper().readTree(Listeners.get(listener, "/api/v1/clusters").body());
    JsonNode one =
        new ObjectMapper().readTree(Listeners.get(listener, "/api/v1/clusters?name=c9").body());

    assertThat(Schemas.of("fleet-v1").validate(all)).isEmpty();
    assertThat(all.at("/clusters")).hasSize(CLUSTERS);
    assertThat(one.at("/clusters")).hasSize(1);
    assertThat(one.at("/clusters/0/cluster/name").asText()).isEqualTo("c9");
    assertThat(one.at("/clusters/0/cluster/labels/region").asText()).isEqualTo("us");
  }

  @Test
  void servesClusterHeatmapAsJson() throws Exception {
    JsonNode map =
        new ObjectMapper().readTree(Listeners.get(listener, "/api/v1/heatmap?name=c1").body());

    assertThat(Schemas.of("heatmap-v1").validate(map)).isEmpty();
    assertThat(map.at("/columns")).hasSize(144);
    assertThat(Listeners.get(listener, "/api/v1/heatmap?name=c9").statusCode()).isEqualTo(404);
  }
}
