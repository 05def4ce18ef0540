package io.etcdprobe.core.common.json;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;

/**
 * Reads JSON that any version of etcd-probe has stored, and tells a newer version's document from a
 * damaged one (decision 0103).
 */
public final class StoredJson {

  private StoredJson() {}

  /** Thrown for a document that this version cannot read. The message is such as "is damaged". */
  public static final class UnreadableException extends IOException {
    private static final long serialVersionUID = 1;

    private final boolean newer;

    /** Creates the exception for a document that is from a newer version, or else damaged. */
    public UnreadableException(boolean newer) {
      super(newer ? "is from a newer etcd-probe" : "is damaged");
      this.newer = newer;
    }

    /** Returns whether a newer version wrote the document. */
    public boolean newer() {
      return newer;
    }
  }

  /** Parses a part of an array that holds exactly one JSON object. */
  public static JsonNode parse(byte[] bytes, int from, int to) throws UnreadableException {
    try {
      JsonNode tree =
          Json.mapper()
              .reader(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
              .readTree(bytes, from, to - from);
      if (tree.isObject()) {
        return tree;
      }
    } catch (IOException malformed) {
      // The position of the error is of no use to the user.
    }
    throw new UnreadableException(false);
  }

  /** Reads a file whose format has no {@code schema} key. A later format will have one. */
  public static <T> T read(byte[] file, Class<T> type) throws UnreadableException {
    return read(parse(file, 0, file.length), "", type);
  }

  /**
   * Converts a document, or a part of one, to a record. An unknown name, such as that of a cause,
   * counts as newer, because a version can add names without a new schema.
   *
   * @param schema the format that this version writes, such as {@code etcd-probe/event/v1}
   */
  public static <T> T read(JsonNode tree, String schema, Class<T> type) throws UnreadableException {
    String found = tree.path("schema").asText(schema);
    if (!tree.isObject() || !found.equals(schema)) {
      throw new UnreadableException(tree.isObject() && isOtherVersion(found, schema));
    }
    try {
      return Json.mapper().treeToValue(tree, type);
    } catch (IOException | RuntimeException invalid) {
      throw new UnreadableException(
          invalid instanceof JsonMappingException mismatch
              && JsonErrors.unknownConstant(mismatch) != null);
    }
  }

  /** Returns whether two values of {@code schema} name different versions of one format. */
  public static boolean isOtherVersion(String found, String known) {
    return !found.equals(known) && found.startsWith(known.substring(0, known.lastIndexOf('/') + 1));
  }
}
