package io.etcdprobe.export.report;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.etcdprobe.core.disk.DiskReport;
import io.etcdprobe.core.explain.Explanation;
import io.etcdprobe.core.preflight.PreflightReport;
import io.etcdprobe.core.watch.heatmap.Heatmap;
import io.etcdprobe.export.json.DocumentType;
import io.etcdprobe.export.json.ResultObject;
import java.io.ByteArrayOutputStream;

/** Prepares input for report tests by writing results as JSON and parsing them again. */
final class Results {

  private Results() {}

  static byte[] written(DiskReport report) throws Exception {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    DocumentType.DISK.write(report, out);
    return out.toByteArray();
  }

  static byte[] written(PreflightReport report) throws Exception {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    DocumentType.PREFLIGHT.write(report, out);
    return out.toByteArray();
  }

  static byte[] written(Heatmap map) throws Exception {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    DocumentType.HEATMAP.write(map, out);
    return out.toByteArray();
  }

  static ResultObject of(Heatmap map) throws Exception {
    return ResultObject.parse(written(map));
  }

  static ResultObject of(DiskReport report) throws Exception {
    return ResultObject.parse(written(report));
  }

  /**
   * Returns the result without its timeline, as an older etcd-probe version would have written it.
   */
  static ResultObject withoutTimeline(DiskReport report) throws Exception {
    ObjectMapper mapper = new ObjectMapper();
    ObjectNode result = (ObjectNode) mapper.readTree(written(report));
    result.remove("timeline");
    return ResultObject.parse(mapper.writeValueAsBytes(result));
  }

  /**
   * Returns the result with one value replaced.
   *
   * @param result the result as JSON
   * @param object the JSON Pointer to the object that holds the value
   */
  static ResultObject changed(byte[] result, String object, String key, Object value)
      throws Exception {
    ObjectMapper mapper = new ObjectMapper();
    JsonNode changed = mapper.readTree(result);
    ((ObjectNode) changed.at(object)).putPOJO(key, value);
    return ResultObject.parse(mapper.writeValueAsBytes(changed));
  }

  static ResultObject of(PreflightReport report) throws Exception {
    return ResultObject.parse(written(report));
  }

  static byte[] written(Explanation explanation) throws Exception {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    DocumentType.EXPLAIN.write(explanation, out);
    return out.toByteArray();
  }

  static ResultObject of(Explanation explanation) throws Exception {
    return ResultObject.parse(written(explanation));
  }

  /**
   * Returns a report of the given results, with the file names {@code node1.json}, {@code
   * node2.json} and so on.
   */
  static Report report(ResultObject... results) throws Exception {
    Report report = new Report();
    for (int i = 0; i < results.length; i++) {
      report.add("node" + (i + 1) + ".json", results[i]);
    }
    return report;
  }
}
