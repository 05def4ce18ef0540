package io.etcdprobe.lab.deploy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Parses YAML into Jackson trees. */
final class Yaml {

  private static final ObjectMapper MAPPER = new ObjectMapper(new YAMLFactory());

  private Yaml() {}

  /** Reads a file with SnakeYAML, because Jackson does not resolve aliases. */
  static JsonNode read(Path file) {
    try {
      return MAPPER.valueToTree(new org.yaml.snakeyaml.Yaml().load(Files.readString(file)));
    } catch (IOException failed) {
      throw new UncheckedIOException(file.toString(), failed);
    }
  }

  /** Parses all documents in a YAML text. */
  static List<JsonNode> documents(String text) throws IOException {
    return MAPPER.readerFor(JsonNode.class).<JsonNode>readValues(text).readAll();
  }
}
