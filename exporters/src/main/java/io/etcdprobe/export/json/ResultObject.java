package io.etcdprobe.export.json;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import com.fasterxml.jackson.databind.JsonNode;
import io.etcdprobe.core.common.json.Json;
import java.io.IOException;
import java.util.Objects;

/** A JSON document that somebody gave us. {@link DocumentType#read} makes a record of it. */
public final class ResultObject {

  private static final int DEEPEST = 50;

  /** A disk's result has some 10,000 tokens, a preflight of seven members as many. */
  private static final long MOST_TOKENS = 500_000;

  private static final JsonFactory FACTORY =
      JsonFactory.builder()
          .streamReadConstraints(
              StreamReadConstraints.builder()
                  .maxNestingDepth(DEEPEST)
                  .maxTokenCount(MOST_TOKENS)
                  .build())
          .build();

  /** A fault so near to the end is half a word, such as {@code fals}. */
  private static final int LONGEST_WORD = 6;

  private final JsonNode tree;

  private ResultObject(JsonNode tree) {
    this.tree = tree;
  }

  /**
   * Reads a document that consists of one object.
   *
   * @throws ResultException if it does not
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
                  && malformed.getLocation().getByteOffset() > document.length - LONGEST_WORD
              ? "it is truncated"
              : "it is not JSON");
    } catch (IOException undecodable) {
      throw new ResultException("it is not JSON");
    }
  }

  JsonNode tree() {
    return tree;
  }

  /** The format that the document names, such as {@code etcd-probe/disk/v1}; empty without one. */
  public String schema() {
    return Objects.requireNonNullElse(tree.path("schema").textValue(), "");
  }

  /**
   * Whether the document has a format that the caller reads.
   *
   * @param known the format, such as {@code etcd-probe/disk/v1}
   * @throws ResultException if it has a later version of that format
   */
  public boolean isOf(String known) throws ResultException {
    String schema = schema();
    String family = known.substring(0, known.lastIndexOf('/') + 1);
    if (!schema.equals(known) && schema.startsWith(family)) {
      throw new ResultException(
          "a newer etcd-probe wrote it (%s, but this version reads %s). Use the newer version"
              .formatted(schema, known));
    }
    return schema.equals(known);
  }
}
