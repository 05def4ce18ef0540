package io.etcdprobe.export.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.etcdprobe.export.Explanations;
import io.etcdprobe.export.Preflights;
import io.etcdprobe.export.Reports;
import io.etcdprobe.export.json.DocumentType;
import io.etcdprobe.export.json.ResultException;
import io.etcdprobe.export.json.ResultObject;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.w3c.dom.Document;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.InputSource;

class ReportTest {

  static Stream<Report> reports() throws Exception {
    return Stream.of(
        Results.page(Reports.healthy()),
        Results.page(Reports.empty()),
        Results.page(Preflights.stopped()),
        Results.page(Preflights.overlay()),
        Results.page(Explanations.quiet()),
        Results.page(Explanations.open()),
        Results.page(Reports.stalling()),
        Results.page(Reports.hostile()),
        Results.page(Preflights.blackHole()),
        Results.page(Preflights.hostile()),
        Results.page(Explanations.stalledLeader()),
        Results.page(Explanations.hostile()));
  }

  @ParameterizedTest
  @MethodSource("reports")
  void rendersWellFormedHtmlWithoutScriptsOrExternalResources(Report report) throws Exception {
    Document page = parsed(report.html());

    Set<String> ids = new HashSet<>();
    for (Element element : elements(page)) {
      assertThat(element.getTagName())
          .isNotIn("script", "iframe", "object", "embed", "form", "img", "base", "image", "use");
      for (int i = 0; i < element.getAttributes().getLength(); i++) {
        assertThat(element.getAttributes().item(i).getNodeName())
            .doesNotStartWith("on")
            .isNotIn("style", "src");
      }
      if (element.hasAttribute("href") && !element.getTagName().equals("link")) {
        assertThat(element.getAttribute("href")).matches("#r\\d+");
      }
      if (element.hasAttribute("id")) {
        assertThat(ids.add(element.getAttribute("id"))).as(element.getAttribute("id")).isTrue();
      }
    }
    for (Element element : elements(page)) {
      for (String id : element.getAttribute("aria-labelledby").split(" ", -1)) {
        assertThat(id.isEmpty() || ids.contains(id)).as(id).isTrue();
      }
      if (element.getAttribute("role").equals("img")) {
        assertThat(element.getElementsByTagName("title").item(0).getTextContent()).isNotBlank();
        assertThat(element.getElementsByTagName("desc").item(0).getTextContent()).isNotBlank();
      }
    }
  }

  @Test
  void showsVerdictSummaryBeforeDetails() throws Exception {
    String page = Results.page(Reports.stalling()).html();

    assertThat(text(page)).containsIgnoringCase(Reports.stalling().verdict().summary());
    assertThat(page.indexOf(">CRITICAL:<")).isBetween(0, page.indexOf("<h3"));
  }

  @Test
  void showsTheMemberThatCausedAnIncidentAndTheLogLineThatProvesIt() throws Exception {
    Report report = Results.page(Explanations.stalledLeader());

    assertThat(text(report.html()))
        .contains(
            "m1 caused it: disk stalls", "m1, high confidence", "slow fsyncs", "m1.log:118004");
  }

  @Test
  void showsCommandThatRepeatsMeasurement() throws Exception {
    assertThat(text(Results.page(Reports.named("/a dir/it's")).html()))
        .contains("--rate=150 --size=2300 --duration=60s --full '/a dir/it'\\''s'");
    assertThat(text(Results.page(Preflights.overlay()).html()))
        .contains("--members=a=10.0.0.a/10.244.0.a,b=10.0.0.b/10.244.0.b");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "warmup_ns|10004000000|--duration=60s --full --warmup=10s /var",
        "warmup_ns|251300000|--duration=60s --full --warmup=250ms /var",
        "warmup_ns|1003000000|--duration=60s --full /var",
        "warmup_ns|0|--duration=60s --full --warmup=0s /var",
        "decided|true|--duration=60s /var",
        "interrupted|true|--duration=60s /var",
        "measured_ns|20000000000|--duration=60s /var",
      })
  void commandThatRepeatsTheRunHasTheSameDurationAndWarmup(String key, String value, String command)
      throws Exception {
    Object number = value.equals("true") ? Boolean.TRUE : (Object) Long.valueOf(value);

    assertThat(
            text(
                diskPage(
                        Results.changed(
                            Results.written(Reports.healthy()), "/workload", key, number))
                    .html()))
        .contains(command);
  }

  @Test
  void showsWarnings() throws Exception {
    Report report = Results.page(Reports.busy());

    assertThat(text(report.html())).contains("busy processors caused the latencies");
  }

  @Test
  void rendersResultWithFarFutureTimestamp() throws Exception {
    String age = "+999999-01-01T00:00:00Z";

    assertThat(
            diskPage(Results.changed(Results.written(Reports.stalling()), "/stalls/0", "at", age))
                .html())
        .contains("The run over time");
    Report incident =
        Results.page(
            DocumentType.EXPLAIN.read(
                Results.changed(
                    Results.written(Explanations.stalledLeader()),
                    "/incidents/0/time",
                    "to",
                    age)));
    assertThat(incident.html()).contains("h, 1 election");
  }

  @Test
  void showsNoZeroValuesWhenNothingWasMeasured() throws Exception {
    Report report = Results.page(Reports.empty());

    assertThat(text(report.html()))
        .contains("was not measured")
        .doesNotContainPattern("(?<!For )\\b0s");
  }

  @Test
  void notesMissingTimelineInOlderResult() throws Exception {
    String written = Results.page(Reports.stalling()).html();
    assertThat(written).contains("The run over time").doesNotContain("no timeline");

    String old = diskPage(Results.withoutTimeline(Reports.stalling())).html();

    assertThat(old).contains("This result has no timeline").doesNotContain("The run over time");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "</title></style><script>alert(1)</script>",
        "\" onload=\"x",
        "]]> --> <!-- &lt;b&gt;",
        "\u202egnp.exe\u0000"
      })
  void showsMaliciousNamesAsPlainText(String name) throws Exception {
    Report report = Results.page(Reports.named(name));

    Document page = parsed(report.html());

    String shown = name.replace('\0', '\ufffd');
    assertThat(page.getElementsByTagName("h2").item(0).getTextContent()).contains(shown);
    assertThat(page.getElementsByTagName("dl").item(0).getTextContent()).contains(shown);
  }

  @Test
  void rejectsUnsupportedOrMalformedDocuments() {
    assertThatThrownBy(() -> read("{\"schema\":\"etcd-probe/top/v1\"}"))
        .isInstanceOf(ResultException.class)
        .hasMessageStartingWith("it is not a result of etcd-probe disk");
    assertThatThrownBy(() -> read("{\"schema\":\"etcd-probe/disk/v2\"}"))
        .hasMessageStartingWith("a newer etcd-probe wrote it (etcd-probe/disk/v2");
    assertThatThrownBy(() -> read("{\"jobs\":[]}")).hasMessageStartingWith("it is not a result");
    assertThatThrownBy(() -> read("{\"jobs\":[")).hasMessage("it is truncated");
    assertThatThrownBy(() -> read("hello")).hasMessage("it is not JSON");
    assertThatThrownBy(() -> read("[1]")).hasMessage("it does not contain a JSON object");
    assertThatThrownBy(() -> read("{}{}"))
        .hasMessage("it has extra data after the first JSON object");
    assertThatThrownBy(() -> read("{\"a\":" + "[".repeat(5000)))
        .hasMessage("it is too large or too deeply nested for a result");
  }

  private static Report diskPage(ResultObject result) throws ResultException {
    return Results.page(DocumentType.DISK.read(result));
  }

  private static void read(String document) throws ResultException {
    DocumentType.DISK.read(ResultObject.parse(document.getBytes(StandardCharsets.UTF_8)));
  }

  private static String text(String page) throws Exception {
    return parsed(page).getDocumentElement().getTextContent();
  }

  /**
   * Parses the page as XML, which is stricter than HTML. The meta and link tags are made
   * self-closing first.
   */
  private static Document parsed(String page) throws Exception {
    String closed = page.replaceAll("<(meta|link)( [^>]*)>", "<$1$2/>");
    return DocumentBuilderFactory.newInstance()
        .newDocumentBuilder()
        .parse(new InputSource(new StringReader(closed.replaceFirst("<!DOCTYPE html>", ""))));
  }

  private static Iterable<Element> elements(Document page) {
    NodeList nodes = page.getElementsByTagName("*");
    return IntStream.range(0, nodes.getLength()).mapToObj(i -> (Element) nodes.item(i)).toList();
  }
}
