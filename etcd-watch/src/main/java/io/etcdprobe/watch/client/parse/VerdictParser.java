package io.etcdprobe.watch.client.parse;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonNode;
import io.etcdprobe.core.common.json.Json;
import io.etcdprobe.core.common.json.JsonErrors;
import io.etcdprobe.core.common.json.StoredJson.UnreadableException;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.member.ReadError.Kind;
import io.etcdprobe.core.watch.history.History;
import io.etcdprobe.core.watch.sidecar.SidecarSummary;
import io.etcdprobe.core.watch.sidecar.SidecarVerdict;
import io.etcdprobe.watch.client.parse.JsonSource.UnexpectedException;
import java.io.IOException;
import java.io.InputStream;
import java.util.Objects;

/**
 * Parses a sidecar's responses. Of {@code /api/v1/status}, it reads only the part that describes
 * the etcd cluster.
 */
public final class VerdictParser {

  /** The response size limit. A response for three members has about 10 KB. */
  private static final long MAX_BYTES = 4L << 20;

  /** The size limit for a history. A week of three members has about 1.5 MB. */
  private static final long MAX_HISTORY_BYTES = 16L << 20;

  private static final String SCHEMA = "etcd-probe/sidecar/v1";

  private VerdictParser() {}

  /**
   * Reads and parses a complete status response.
   *
   * @throws SourceException if the response is not from a sidecar, or contains values that this
   *     version of etcd-probe does not know
   * @throws IOException if reading the stream fails
   */
  public static SidecarVerdict parse(InputStream in) throws SourceException, IOException {
    try (JsonParser json = JsonSource.of(BoundedInput.of(in, MAX_BYTES))) {
      json.nextToken();
      JsonSource.require(json, JsonToken.START_OBJECT);
      JsonNode page = Json.mapper().readTree(json);
      JsonSource.end(json);
      if (!SCHEMA.equals(page.path("schema").textValue())) {
        throw new UnexpectedException();
      }
      return new SidecarVerdict(
          Objects.requireNonNullElse(page.path("member").textValue(), ""),
          Json.mapper().treeToValue(page, WatchReport.class));
    } catch (JsonMappingException mismatch) {
      throw JsonErrors.unknownConstant(mismatch) != null
          ? new SourceException(
              Kind.GARBAGE,
              "the sidecar's response has values that this version does not know. Use the same"
                  + " version of etcd-probe for both",
              mismatch)
          : garbage(mismatch);
    } catch (BoundedInput.ExceededException
        | JsonProcessingException
        | UnexpectedException somethingElse) {
      throw garbage(somethingElse);
    }
  }

  /**
   * Reads and parses a complete response of {@code /api/v1/history}.
   *
   * @throws SourceException if the response is not a history that this version can read
   * @throws IOException if reading the stream fails
   */
  public static History history(InputStream in) throws SourceException, IOException {
    return read(
        in,
        MAX_HISTORY_BYTES,
        "history",
        json -> HistoryParser.parse(Json.mapper().readTree(json)));
  }

  /**
   * Reads and parses a complete response of {@code /api/v1/summary}.
   *
   * @throws SourceException if the response is not a summary that this version can read
   * @throws IOException if reading the stream fails
   */
  public static SidecarSummary summary(InputStream in) throws SourceException, IOException {
    return read(
        in, MAX_BYTES, "summary", json -> Json.mapper().readValue(json, SidecarSummary.class));
  }

  private interface ObjectParser<T> {
    T parse(JsonParser json) throws IOException;
  }

  private static <T> T read(InputStream in, long maxBytes, String name, ObjectParser<T> parser)
      throws SourceException, IOException {
    try (JsonParser json = JsonSource.of(BoundedInput.of(in, maxBytes))) {
      json.nextToken();
      JsonSource.require(json, JsonToken.START_OBJECT);
      return parser.parse(json);
    } catch (BoundedInput.ExceededException
        | JsonProcessingException
        | UnexpectedException
        | UnreadableException other) {
      throw new SourceException(
          Kind.GARBAGE, "the response is not a " + name + " that this version can read", other);
    }
  }

  private static SourceException garbage(Exception cause) {
    return new SourceException(
        Kind.GARBAGE, "the response is not from an etcd-probe sidecar", cause);
  }
}
