package io.etcdprobe.export.json;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.util.DefaultIndenter;
import com.fasterxml.jackson.core.util.DefaultPrettyPrinter;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.ObjectWriter;
import io.etcdprobe.core.attribution.keys.TopReport;
import io.etcdprobe.core.canstop.StopAnswer;
import io.etcdprobe.core.check.CheckReport;
import io.etcdprobe.core.common.json.Json;
import io.etcdprobe.core.common.json.JsonErrors;
import io.etcdprobe.core.disk.DiskReport;
import io.etcdprobe.core.disk.compare.Comparison;
import io.etcdprobe.core.explain.Explanation;
import io.etcdprobe.core.finding.FindingEvent;
import io.etcdprobe.core.finding.FindingsSummary;
import io.etcdprobe.core.finding.ProtectionEvent;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.preflight.PreflightReport;
import io.etcdprobe.core.watch.fleet.FleetSummary;
import io.etcdprobe.core.watch.heatmap.Heatmap;
import io.etcdprobe.core.watch.sidecar.SidecarStatus;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * A kind of JSON document. Its keys are the components of a record; {@code
 * NAME-VERSION.schema.json} beside this class and the tables of docs/reference/json.md are
 * generated from the same record. Within a version no key is removed and none changes its meaning.
 *
 * @param name the command that writes it
 * @param type the record
 * @param <R> the record
 */
public record DocumentType<R extends Record>(String name, Class<R> type) {

  /** The results of {@code etcd-probe check}. */
  public static final DocumentType<CheckReport> CHECK =
      new DocumentType<>("check", CheckReport.class);

  /** The results of {@code etcd-probe disk}. */
  public static final DocumentType<DiskReport> DISK = new DocumentType<>("disk", DiskReport.class);

  /** The results of {@code etcd-probe compare}. */
  public static final DocumentType<Comparison> COMPARE =
      new DocumentType<>("compare", Comparison.class);

  /** The results of {@code etcd-probe preflight run}. */
  public static final DocumentType<PreflightReport> PREFLIGHT =
      new DocumentType<>("preflight", PreflightReport.class);

  /** The results of {@code etcd-probe top}. */
  public static final DocumentType<TopReport> TOP = new DocumentType<>("top", TopReport.class);

  /** The results of {@code etcd-probe explain}. */
  public static final DocumentType<Explanation> EXPLAIN =
      new DocumentType<>("explain", Explanation.class);

  /** A line of {@code etcd-probe watch}. */
  public static final DocumentType<WatchReport> WATCH =
      new DocumentType<>("watch", WatchReport.class);

  /** Many clusters. */
  public static final DocumentType<FleetSummary> FLEET =
      new DocumentType<>("fleet", FleetSummary.class);

  /** Everything that a sidecar knows. */
  public static final DocumentType<SidecarStatus> SIDECAR =
      new DocumentType<>("sidecar", SidecarStatus.class);

  /** The findings that a sidecar has. */
  public static final DocumentType<FindingsSummary> FINDINGS =
      new DocumentType<>("findings", FindingsSummary.class);

  /** The fdatasyncs of the last day, from a sidecar. */
  public static final DocumentType<Heatmap> HEATMAP = new DocumentType<>("heatmap", Heatmap.class);

  /** The answer of {@code etcd-probe can-stop}. */
  public static final DocumentType<StopAnswer> CAN_STOP =
      new DocumentType<>("can-stop", StopAnswer.class);

  /** A line of a sidecar's events. */
  public static final DocumentType<FindingEvent> EVENT =
      new DocumentType<>("event", FindingEvent.class);

  /** A line of a sidecar's events about {@code --protect}. */
  public static final DocumentType<ProtectionEvent> PROTECTION =
      new DocumentType<>("protection", ProtectionEvent.class);

  /** All kinds. */
  public static final List<DocumentType<?>> ALL =
      List.of(
          CHECK,
          DISK,
          COMPARE,
          PREFLIGHT,
          EXPLAIN,
          TOP,
          WATCH,
          FLEET,
          SIDECAR,
          FINDINGS,
          HEATMAP,
          EVENT,
          PROTECTION,
          CAN_STOP);

  /** Name and version of the format, such as {@code etcd-probe/disk/v1}. */
  public String schema() {
    return "etcd-probe/" + name + "/v1";
  }

  /**
   * Writes a document and a line feed, and leaves the stream open.
   *
   * @throws IOException if the stream cannot be written
   */
  public void write(R result, OutputStream out) throws IOException {
    DefaultPrettyPrinter printer =
        new DefaultPrettyPrinter().withObjectIndenter(new DefaultIndenter("  ", "\n"));
    write(Json.mapper().writer(printer), result, out);
  }

  /**
   * Writes {@link #line} and a line feed in one call, so that a reader of a file or pipe gets whole
   * lines. Flushes, and leaves the stream open.
   *
   * @throws IOException if the stream cannot be written
   */
  public void writeLine(R result, OutputStream out) throws IOException {
    ByteArrayOutputStream line = new ByteArrayOutputStream();
    write(Json.mapper().writer(), result, line);
    line.writeTo(out);
    out.flush();
  }

  private void write(ObjectWriter writer, R result, OutputStream out) throws IOException {
    writer
        .without(JsonGenerator.Feature.AUTO_CLOSE_TARGET)
        .without(JsonGenerator.Feature.FLUSH_PASSED_TO_STREAM)
        .writeValue(out, new Document(schema(), result));
    out.write('\n');
    out.flush();
  }

  /** Puts the name of the format before the keys of a result. */
  record Document(String schema, @JsonUnwrapped Object result) {}

  /** A document on one line. Line feeds in names and texts are escaped. */
  public String line(R result) {
    ByteArrayOutputStream line = new ByteArrayOutputStream();
    try {
      writeLine(result, line);
    } catch (IOException memoryDoesNotFail) {
      throw new IllegalStateException(memoryDoesNotFail);
    }
    return line.toString(StandardCharsets.UTF_8).stripTrailing();
  }

  /**
   * Reads what {@link #write} wrote. Writing it again gives the same document.
   *
   * @throws ResultException if it is another document, or if something in it is missing or cannot
   *     be
   */
  public R read(ResultObject result) throws ResultException {
    if (!result.isOf(schema())) {
      throw new ResultException(
          "it is not a result of etcd-probe "
              + name
              + ". Create one with "
              + name
              + " --output FILE");
    }
    try {
      return Json.mapper().treeToValue(result.tree(), type);
    } catch (JsonMappingException mismatch) {
      throw new ResultException(JsonErrors.describe(mismatch));
    } catch (JsonProcessingException impossible) {
      throw new IllegalStateException("a tree has no syntax errors", impossible);
    }
  }
}
