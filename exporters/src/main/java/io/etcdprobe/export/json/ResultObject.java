package io.etcdprobe.export.json;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import com.fasterxml.jackson.databind.JsonNode;
import io.etcdprobe.core.common.json.Json;
import io.etcdprobe.core.common.json.StoredJson;
import java.io.IOException;
import java.util.Objects;

/**
 * A parsed JSON document from an external source. {@link DocumentType#read} converts it to a
 * record.
 */
public final class ResultObject {

  private static final int MAX_DEPTH = 50;

  /**
   * The maximum number of JSON tokens in a document. For comparison, a disk result has about 10,000
   * tokens, and so does a preflight result for seven members.
   */
  private static final long MAX_TOKENS = 500_000;

  private static final JsonFactory FACTORY =
      JsonFactory.builder()
          .streamReadConstraints(
              StreamReadConstraints.builder()
                  .maxNestingDepth(MAX_DEPTH)
                  .maxTokenCount(MAX_TOKENS)
                  .build())
          .build();

  /**
   * The maximum length of a JSON literal that was cut off, such as {@code fals}. If a syntax error
   * is within this many bytes of the end, the file is reported as truncated.
   */
  private static final int MAX_LITERAL_LENGTH = 6;

  private final JsonNode tree;

  private ResultObject(JsonNode tree) {
    this.tree = tree;
  }

  /**
   * Parses a document that consists of exactly one JSON object.
   *
   * @throws ResultException if the document is not exactly one valid JSON object
   */
  public static ResultObject parse(byte[] document) throws ResultException {
    try (JsonParser parser = FACTORY.createParser(document)) {
      if (parser.nextToken() != JsonToken.START_OBJECT) {
        throw new ResultException("it does not contain a JSON object");
      }
      ResultObject read = new ResultObject(Json.mapper().readTree(parser));
      if (parser.nextToken() != null) {
        throw new ResultException("it has extra data after the first JSON object");
      }
      return read;
    } catch (StreamConstraintsException excess) {
      throw new ResultException("it is too large or too deeply nested for a result");
    } catch (JsonProcessingException malformed) {
      throw new ResultException(
          document[0] == '{'
                  && malformed.getLocation().getByteOffset() > document.length - MAX_LITERAL_LENGTH
              ? "it is truncated"
              : "it is not JSON");
    } catch (IOException undecodable) {
      throw new ResultException("it is not JSON");
    }
  }

  JsonNode tree() {
    return tree;
  }

  /**
   * Returns the format that the document declares, such as {@code etcd-probe/disk/v1}, or an empty
   * string if it declares none.
   */
  public String schema() {
    return Objects.requireNonNullElse(tree.path("schema").textValue(), "");
  }

  /**
   * Returns whether the document has the given format.
   *
   * @param known the name and version of the format that the caller can read, such as {@code
   *     etcd-probe/disk/v1}
   * @throws ResultException if the document has a newer version of that format
   */
  public boolean isOf(String known) throws ResultException {
    String schema = schema();
    if (StoredJson.isOtherVersion(schema, known)) {
      throw new ResultException(
          "a newer etcd-probe wrote it (%s, but this version reads %s). Use the newer version"
              .formatted(schema, known));
    }
    return schema.equals(known);
  }
}
