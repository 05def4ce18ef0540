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
import io.etcdprobe.core.defrag.DefragReport;
import io.etcdprobe.core.disk.DiskReport;
import io.etcdprobe.core.finding.FindingEvent;
import io.etcdprobe.core.finding.FindingsSummary;
import io.etcdprobe.core.finding.ProtectionEvent;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.incident.Explanation;
import io.etcdprobe.core.preflight.PreflightReport;
import io.etcdprobe.core.risk.RiskReport;
import io.etcdprobe.core.watch.heatmap.Heatmap;
import io.etcdprobe.core.watch.history.History;
import io.etcdprobe.core.watch.sidecar.SidecarStatus;
import io.etcdprobe.core.watch.sidecar.SidecarSummary;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * Defines a type of JSON document. The document's keys are the components of a Java record. Within
 * one version of the document, keys are never removed and never change their meaning.
 *
 * <p>The schema and the documentation are generated from the same record. The schema is the file
 * {@code NAME-VERSION.schema.json} in this package. The documentation is the tables in
 * docs/reference/json.md.
 *
 * @param name the name of the document type. It is usually the name of the command that writes the
 *     document.
 * @param type the record class
 * @param <R> the record type
 */
public record DocumentType<R extends Record>(String name, Class<R> type) {

  /** The results of {@code etcd-probe check}. */
  public static final DocumentType<CheckReport> CHECK =
      new DocumentType<>("check", CheckReport.class);

  /** The results of {@code etcd-probe disk}. */
  public static final DocumentType<DiskReport> DISK = new DocumentType<>("disk", DiskReport.class);

  /** The results of {@code etcd-probe preflight run}. */
  public static final DocumentType<PreflightReport> PREFLIGHT =
      new DocumentType<>("preflight", PreflightReport.class);

  /** The results of {@code etcd-probe top}. */
  public static final DocumentType<TopReport> TOP = new DocumentType<>("top", TopReport.class);

  /** The results of {@code etcd-probe explain}. */
  public static final DocumentType<Explanation> EXPLAIN =
      new DocumentType<>("explain", Explanation.class);

  /** The results of {@code etcd-probe risk}. */
  public static final DocumentType<RiskReport> RISK = new DocumentType<>("risk", RiskReport.class);

  /** One line of the output of {@code etcd-probe watch}. */
  public static final DocumentType<WatchReport> WATCH =
      new DocumentType<>("watch", WatchReport.class);

  /** The document with the full status of a sidecar. */
  public static final DocumentType<SidecarStatus> SIDECAR =
      new DocumentType<>("sidecar", SidecarStatus.class);

  /** The current findings of a sidecar. */
  public static final DocumentType<FindingsSummary> FINDINGS =
      new DocumentType<>("findings", FindingsSummary.class);

  /** What a sidecar tells a remote client without credentials. */
  public static final DocumentType<SidecarSummary> SUMMARY =
      new DocumentType<>("summary", SidecarSummary.class);

  /** A sidecar's heat map of fdatasync latencies over the last 24 hours. */
  public static final DocumentType<Heatmap> HEATMAP = new DocumentType<>("heatmap", Heatmap.class);

  /** A sidecar's last week. Each line of its history files is such a document with one record. */
  public static final DocumentType<History> HISTORY = new DocumentType<>("history", History.class);

  /** The result of {@code etcd-probe can-stop}. */
  public static final DocumentType<StopAnswer> CAN_STOP =
      new DocumentType<>("can-stop", StopAnswer.class);

  /** The plan or the result of {@code etcd-probe defrag}. */
  public static final DocumentType<DefragReport> DEFRAG =
      new DocumentType<>("defrag", DefragReport.class);

  /** One line in a sidecar's event log. The line records a change in a finding. */
  public static final DocumentType<FindingEvent> EVENT =
      new DocumentType<>("event", FindingEvent.class);

  /**
   * One line in a sidecar's event log. The line records a decision of {@code --protect}, the option
   * that moves leadership away from an unhealthy member.
   */
  public static final DocumentType<ProtectionEvent> PROTECTION =
      new DocumentType<>("protection", ProtectionEvent.class);

  /** All document types. */
  public static final List<DocumentType<?>> ALL =
      List.of(
          CHECK,
          DISK,
          PREFLIGHT,
          EXPLAIN,
          RISK,
          TOP,
          WATCH,
          SIDECAR,
          FINDINGS,
          SUMMARY,
          HEATMAP,
          HISTORY,
          EVENT,
          PROTECTION,
          CAN_STOP,
          DEFRAG);

  /** Returns the name and version of the format, such as {@code etcd-probe/disk/v1}. */
  public String schema() {
    return "etcd-probe/" + name + "/v1";
  }

  /**
   * Writes the document as indented JSON followed by a newline. Leaves the stream open.
   *
   * @throws IOException if the stream cannot be written
   */
  public void write(R result, OutputStream out) throws IOException {
    DefaultPrettyPrinter printer =
        new DefaultPrettyPrinter().withObjectIndenter(new DefaultIndenter("  ", "\n"));
    write(Json.mapper().writer(printer), result, out);
  }

  /**
   * Writes the result as one line of JSON (see {@link #line}) and a newline. Uses a single write
   * call, so that a program that reads the file or pipe gets complete lines. Flushes the stream and
   * leaves it open.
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

  /**
   * Returns a large document as one line of JSON in UTF-8. It is written twice, first to measure
   * it, because a growing buffer would need up to three times as much memory.
   */
  public byte[] bytes(R result) throws IOException {
    Filler measured = new Filler(new byte[0]);
    write(Json.mapper().writer(), result, measured);
    Filler filled = new Filler(new byte[measured.size]);
    write(Json.mapper().writer(), result, filled);
    return filled.bytes;
  }

  /** Counts all bytes, and keeps those that fit. */
  private static final class Filler extends OutputStream {
    private final byte[] bytes;
    private int size;

    Filler(byte[] bytes) {
      this.bytes = bytes;
    }

    @Override
    public void write(int value) {
      write(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    public void write(byte[] more, int from, int length) {
      if (size + length <= bytes.length) {
        System.arraycopy(more, from, bytes, size, length);
      }
      size += length;
    }
  }

  /** Wraps a result so that the {@code schema} key is written before the result's own keys. */
  record Document(String schema, @JsonUnwrapped Object result) {}

  /** Returns the document as a single line of JSON. Newlines in names and texts are escaped. */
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
   * Reads a document that was written by {@link #write}. If the returned record is written again,
   * the output equals the original document.
   *
   * @throws ResultException if the document is of another type, or if a value is missing or invalid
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
      return Json.withSteps().treeToValue(result.tree(), type);
    } catch (JsonMappingException mismatch) {
      throw new ResultException(JsonErrors.describe(mismatch));
    } catch (JsonProcessingException impossible) {
      throw new IllegalStateException("a tree has no syntax errors", impossible);
    }
  }
}
