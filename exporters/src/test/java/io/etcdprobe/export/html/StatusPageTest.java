package io.etcdprobe.export.html;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.finding.Doubt;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.OngoingIncident;
import io.etcdprobe.core.finding.Protection;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.watch.sidecar.SidecarReport;
import io.etcdprobe.export.Heatmaps;
import io.etcdprobe.export.Histories;
import io.etcdprobe.export.SidecarReports;
import io.etcdprobe.export.WatchReports;
import io.etcdprobe.export.Weeks;
import io.etcdprobe.testing.RecordBuilder;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.w3c.dom.Document;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.InputSource;

class StatusPageTest {

  private static final Map<String, String> LINKS =
      Map.of("metrics", "Metrics", "api/v1/status", "Status", "api/v1/findings", "Findings");

  static Stream<SidecarReport> reports() {
    return Stream.of(
        SidecarReports.healthy(),
        SidecarReports.partly(),
        SidecarReports.critical(),
        SidecarReports.blind(),
        SidecarReports.hostile(),
        SidecarReports.named("</style><script>alert(1)</script>", "\" onload=\"x", "&lt;b&gt;"));
  }

  @Test
  void showsHowAStallDividesAmongItsReasons() throws Exception {
    String page =
        render(
            SidecarReports.with(SidecarReports.healthy(), WatchReports.limited("/etcd.service")));

    assertThat(parsed(page).getDocumentElement().getTextContent())
        .contains("90% I/O limit", "<1% waiting for a CPU", "10 writes/s in /etcd.service/io.max");
  }

  @Test
  void rendersCommandsInAdviceAsCode() throws Exception {
    assertThat(render(SidecarReports.with(SidecarReports.healthy(), WatchReports.troubled())))
        .contains("<code class=\"command\">sudo pidstat -d 1 5</code>");
  }

  @ParameterizedTest
  @MethodSource("reports")
  void rendersWellFormedHtmlWithoutInjectedMarkup(SidecarReport report) throws Exception {
    Document page = parsed(render(report));

    assertThat(names(page))
        .doesNotContain("iframe", "object", "embed", "form", "img", "base")
        .contains("table", "h1", "h2");
    assertThat(page.getElementsByTagName("script").getLength()).isOne();
    for (Element element : elements(page)) {
      for (int i = 0; i < element.getAttributes().getLength(); i++) {
        assertThat(element.getAttributes().item(i).getNodeName())
            .doesNotStartWith("on")
            .isNotEqualTo("style")
            .isNotEqualTo("src");
      }
      if (element.hasAttribute("href") && !element.getTagName().equals("link")) {
        assertThat(element.getAttribute("href"))
            .matches("metrics|api/v1/(status|findings)|(runbook|\\?[\\w=.-]*)?#[a-z0-9-]+");
      }
      if (element.getTagName().equals("th")) {
        assertThat(element.getAttribute("scope")).isIn("col", "row");
      }
      if (element.getTagName().equals("svg")
          && !element.getParentNode().getNodeName().equals("svg")) {
        assertThat(element.getAttribute("aria-label") + element.getAttribute("aria-labelledby"))
            .isNotBlank();
      }
    }
  }

  @Test
  void showsMaliciousMemberNameAsPlainText() throws Exception {
    String name = "</style><script>alert(1)</script>";

    Document page = parsed(render(SidecarReports.named(name)));

    assertThat(page.getElementsByTagName("h1").item(0).getTextContent())
        .isEqualTo("etcd-probe on " + name);
  }

  @ParameterizedTest
  @EnumSource(names = {"NO_RESPONSE", "TESTS_FAIL", "TESTS_SLOW", "PROBE_STARVED", "GROWING"})
  void suspectsTheCertificatesOnlyIfNoMemberResponds(Doubt.Kind kind) {
    SidecarReport healthy = SidecarReports.healthy();
    WatchReport doubted = healthy.watch().withDoubts(List.of(new Doubt(kind, "m1")));

    assertThat(render(SidecarReports.with(healthy, doubted)))
        .contains("<title>UNKNOWN")
        .doesNotContain("endpoints and certificates");
    assertThat(render(SidecarReports.blind())).contains("endpoints and certificates");
  }

  @Test
  void showsWaitingMessageBeforeFirstReport() {
    assertThat(render(null))
        .contains("<title>UNKNOWN: Waiting for the first report", "data-refresh");
  }

  @Test
  void warnsWhenReportIsStale() {
    String fresh = render(SidecarReports.healthy(), 2);
    String stale = render(SidecarReports.healthy(), 75);

    assertThat(fresh).doesNotContain("last report");
    assertThat(stale).contains("The last report is 1m15s old.");
  }

  @Test
  void showsMemberAndCauseInTitleAndHeadline() throws Exception {
    SidecarReport found = SidecarReports.critical();
    Finding lead = found.watch().lead().orElseThrow();
    OngoingIncident incident =
        new OngoingIncident(Status.CRITICAL, lead.member(), lead.cause(), lead.since());
    WatchReport watch = found.watch().withIncidents(List.of(incident), found.watch().findings());
    Document page = parsed(render(RecordBuilder.from(found).with("watch", watch).build()));

    assertThat(page.getElementsByTagName("title").item(0).getTextContent())
        .isEqualTo("CRITICAL: m2: disk stalls");
    assertThat(page.getElementsByTagName("h2").item(0).getTextContent())
        .isEqualToNormalizingWhitespace("CRITICAL m2: disk stalls for 42s");
  }

  @Test
  void drawsLinePerMemberAndHidesRawMetricNames() {
    assertThat(render(SidecarReports.critical()))
        .contains("Write latency", "Slowest fsync", "2m ago", "series member2", "failed member2")
        .containsPattern("m2 up to 1.4[0-9]s")
        .doesNotContain("failed member0", "etcd_disk_wal_fsync_duration_seconds");
  }

  @Test
  void showsStateAndLatestDecisionOfTheProtectOption() throws Exception {
    String name = "<script>alert(1)</script>";

    assertThat(protectionLine(WatchReports.protection(List.of(name))))
        .isEqualToNormalizingWhitespace(
            ("Protection on, suspended for another 9m30s Runbook %s is recovering. 30s ago disk"
                 + " Writes are slow, and so is the disk of %s. Median write: 819ms before, 790ms"
                 + " after")
                .formatted(name, name));
    assertThat(
            protectionLine(
                new Protection(Protection.Mode.DRY_RUN, 12, null, List.of(), Map.of(), List.of())))
        .isEqualToNormalizingWhitespace("Protection dry-run No decision since the start.");
    assertThat(render(SidecarReports.critical())).doesNotContain("Protection");
  }

  private static String protectionLine(Protection protection) throws Exception {
    WatchReport watch = WatchReports.troubled().withProtection(protection);
    return elements(parsed(render(SidecarReports.with(SidecarReports.critical(), watch)))).stream()
        .filter(element -> element.getAttribute("id").equals("protection"))
        .findFirst()
        .orElseThrow()
        .getTextContent();
  }

  @Test
  void contentSecurityPolicyAllowsOnlyThePagesOwnStyleSheet() {
    assertThat(StatusPage.CONTENT_SECURITY_POLICY)
        .startsWith("default-src 'none'; style-src 'sha256-")
        .doesNotContain("unsafe", "*", "http");
  }

  @Test
  void contentSecurityPolicyHasTheHashOfTheRenderedStyleSheet() throws Exception {
    String css = parsed(render(null)).getElementsByTagName("style").item(0).getTextContent();

    byte[] hash = MessageDigest.getInstance("SHA-256").digest(css.getBytes(StandardCharsets.UTF_8));

    assertThat(StatusPage.CONTENT_SECURITY_POLICY)
        .contains("'sha256-" + Base64.getEncoder().encodeToString(hash) + "'");
  }

  @Test
  void replacesControlCharactersAndUnpairedSurrogates() throws Exception {
    Document page = parsed(render(SidecarReports.named("a\0\u001b\u0085\ud800 \ud83d\ude00\tz")));

    assertThat(page.getElementsByTagName("h1").item(0).getTextContent())
        .isEqualTo("etcd-probe on a\ufffd\ufffd\ufffd\ufffd \ud83d\ude00\tz");
  }

  private static String render(@Nullable SidecarReport report) {
    return render(report, 0);
  }

  private static String render(@Nullable SidecarReport report, int secondsLater) {
    return new StatusPage(
            report,
            Heatmaps.hostile(),
            Histories.troubled(),
            report == null
                ? null
                : new Week(
                    Weeks.of(
                        Weeks.incident(
                            WatchReports.NOW.minusSeconds(3600),
                            true,
                            Weeks.stall(report.member(), Severity.CRITICAL, 25))),
                    report,
                    Map.of(),
                    "incident=" + Weeks.id(WatchReports.NOW.minusSeconds(3600))),
            WatchReports.NOW.plusSeconds(secondsLater),
            LINKS,
            Map.of())
        .render();
  }

  /**
   * Parses the page as XML, which is stricter than HTML. The meta and link tags are made
   * self-closing first.
   */
  private static Document parsed(String page) throws Exception {
    String closed =
        page.replace(StatusPage.SCRIPT, "").replaceAll("<(meta|link)( [^>]*)>", "<$1$2/>");
    return DocumentBuilderFactory.newInstance()
        .newDocumentBuilder()
        .parse(new InputSource(new StringReader(closed.replaceFirst("<!DOCTYPE html>", ""))));
  }

  private static List<Element> elements(Document page) {
    NodeList nodes = page.getElementsByTagName("*");
    List<Element> elements = new ArrayList<>();
    for (int i = 0; i < nodes.getLength(); i++) {
      elements.add((Element) nodes.item(i));
    }
    return elements;
  }

  private static List<String> names(Document page) {
    return elements(page).stream().map(Element::getTagName).distinct().toList();
  }
}
