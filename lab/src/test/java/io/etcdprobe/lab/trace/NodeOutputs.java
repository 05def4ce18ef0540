package io.etcdprobe.lab.trace;

import gg.jte.output.StringOutput;
import io.etcdprobe.core.alert.Problems;
import io.etcdprobe.core.check.CheckReport;
import io.etcdprobe.core.check.PastReport;
import io.etcdprobe.core.check.Retrospect;
import io.etcdprobe.core.common.installation.Installation;
import io.etcdprobe.core.common.json.Json;
import io.etcdprobe.core.common.json.Tool;
import io.etcdprobe.core.common.timing.MemberTiming;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.incident.Explanation;
import io.etcdprobe.core.incident.LookbackPeriod;
import io.etcdprobe.core.watch.history.History;
import io.etcdprobe.core.watch.history.HistoryRecord;
import io.etcdprobe.core.watch.sidecar.DiskProbeReport;
import io.etcdprobe.core.watch.sidecar.SelfReading;
import io.etcdprobe.core.watch.sidecar.SidecarReport;
import io.etcdprobe.export.html.Templates;
import io.etcdprobe.export.html.WatchBanner;
import io.etcdprobe.export.html.Week;
import io.etcdprobe.export.html.WeekEntry;
import io.etcdprobe.export.prometheus.SidecarMetrics;
import io.etcdprobe.export.text.Style;
import io.etcdprobe.export.text.check.CheckText;
import io.etcdprobe.export.text.check.ClusterChecklist;
import io.etcdprobe.export.text.check.PastText;
import io.etcdprobe.export.text.explain.ExplainText;
import io.etcdprobe.export.text.watch.WatchHistory;
import io.etcdprobe.export.text.watch.WatchText;
import io.etcdprobe.logs.log.EvidenceReader;
import io.etcdprobe.testing.RecordBuilder;
import io.prometheus.client.Collector.MetricFamilySamples;
import io.prometheus.client.Collector.MetricFamilySamples.Sample;
import java.io.IOException;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Produces the outputs of one node, as the commands and the sidecar do.
 *
 * @param local the name of the node's member; empty if it has none
 */
record NodeOutputs(WatchReport report, History history, String local) {

  /** A screen that is so wide that no line is wrapped. */
  private static final Style WIDE = new Style(false, true, 400);

  private static final SelfReading SELF = RecordBuilder.of(SelfReading.class).build();
  private static final Pattern TAGS = Pattern.compile("(?:<[^>]*>|\\s)+");

  /** Returns the result of a check beside the sidecar. */
  CheckReport check() {
    PastReport past =
        new Retrospect(history, null, report.findings(), LookbackPeriod.DEFAULT)
            .report(List.of(), report.known(), List.of(), _ -> true);
    CheckReport present = new ClusterChecklist(report).report(Tool.version("1"), "");
    return new PastText(present.with(past)).describe(null, local);
  }

  static List<String> screen(CheckReport check) {
    StringBuilder out = new StringBuilder();
    CheckText.render(check, WIDE, ZoneOffset.UTC, out);
    return out.toString().lines().toList();
  }

  static List<String> screen(Explanation explanation) {
    StringBuilder out = new StringBuilder();
    ExplainText.render(explanation, WIDE, ZoneOffset.UTC, out);
    return out.toString().lines().toList();
  }

  List<String> watch() {
    return WatchText.view(report, WatchHistory.EMPTY, "", ZoneOffset.UTC)
        .summary(WIDE)
        .lines()
        .toList();
  }

  /** Returns the text of the heading in the page's banner. */
  String banner() {
    StringOutput out = new StringOutput();
    Templates.include("watch/banner.jte", Map.of("verdict", new WatchBanner(report))).writeTo(out);
    String html = out.toString();
    return text(html.substring(html.indexOf("<h2>"), html.indexOf("</h2>")));
  }

  /** Returns the text of the first card in the page's findings, as long as it is closed. */
  String firstCard() {
    String html = Templates.render("watch/findings.jte", report);
    return text(html.substring(html.indexOf("<summary>"), html.indexOf("</summary>")));
  }

  /** Returns the incidents and risks that the page lists when it is opened. */
  List<WeekEntry> listed() {
    return new Week(history, sidecar(), Map.of(), "")
        .listed().stream().filter(each -> each.counts() || each.incident().risk()).toList();
  }

  static String line(WeekEntry entry) {
    return text(Templates.render("watch/incidentLine.jte", entry));
  }

  /** Returns what explain concludes from the saved history alone. */
  Explanation explain() throws IOException {
    List<HistoryRecord> records = new ArrayList<>(history.records());
    // Only the last record has changed since the previous evaluation.
    byte[] file = Json.mapper().writeValueAsBytes(records.removeLast());
    records.add(Json.mapper().readValue(file, HistoryRecord.class));
    EvidenceReader reader =
        new EvidenceReader(
            new EvidenceReader.Given(ZoneOffset.UTC, Long.MIN_VALUE, Long.MAX_VALUE, null));
    reader.read(new History(history.time(), history.intervals(), records), Map.of(), "history");
    reader.endsAt(history.time());
    return reader.explain("1");
  }

  /** Hands the evaluation to the metrics, which remember the texts of the alerts. */
  void update(SidecarMetrics metrics, Problems problems) {
    metrics.update(sidecar());
    metrics.updateProblems(problems, Installation.UNKNOWN);
  }

  /** Returns the series of some metrics by name. */
  static Map<String, List<Series>> scrape(SidecarMetrics metrics, Set<String> names) {
    Map<String, List<Series>> all = new HashMap<>();
    names.forEach(name -> all.put(name, new ArrayList<>()));
    for (MetricFamilySamples family :
        Collections.list(metrics.registry().filteredMetricFamilySamples(names))) {
      all.put(family.name, family.samples.stream().map(Series::new).toList());
    }
    return all;
  }

  /** One line of a scrape. */
  record Series(Sample sample) {

    String label(String name) {
      return sample.labelValues.get(sample.labelNames.indexOf(name));
    }

    long value() {
      return (long) sample.value;
    }

    @Override
    public String toString() {
      return sample.labelValues + " " + value();
    }
  }

  private SidecarReport sidecar() {
    return new SidecarReport(
        "",
        "",
        local,
        MemberTiming.ASSUMED,
        report,
        DiskProbeReport.off(),
        null,
        Map.of(),
        SELF,
        false);
  }

  private static String text(String html) {
    return TAGS.matcher(html).replaceAll(" ").replace("&#39;", "'").strip();
  }
}
