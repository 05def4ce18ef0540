package io.etcdprobe.export.report;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.etcdprobe.core.disk.DiskReport;
import io.etcdprobe.core.incident.Explanation;
import io.etcdprobe.core.preflight.PreflightReport;
import io.etcdprobe.export.json.DocumentType;
import io.etcdprobe.export.json.ResultObject;
import java.io.ByteArrayOutputStream;

/** Builds pages and modified results for the tests. */
final class Results {

  private Results() {}

  static byte[] written(DiskReport report) throws Exception {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    DocumentType.DISK.write(report, out);
    return out.toByteArray();
  }

  static Report page(DiskReport result) {
    return new Report(new DiskChapter(result));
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

  static Report page(PreflightReport result) {
    return new Report(new PreflightChapter(result));
  }

  static byte[] written(Explanation explanation) throws Exception {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    DocumentType.EXPLAIN.write(explanation, out);
    return out.toByteArray();
  }

  static Report page(Explanation result) {
    return new Report(new ExplainChapter(result));
  }
}
