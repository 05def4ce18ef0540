package io.etcdprobe.export.json;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.util.DefaultIndenter;
import com.fasterxml.jackson.core.util.DefaultPrettyPrinter;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.etcdprobe.testing.Generated;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Verifies that the JSON schemas and the key tables in the documentation are up to date. Both are
 * generated from Java records. Any difference is a change in the JSON format, which other programs
 * depend on.
 */
class SchemaTest {

  private static final Path SCHEMAS = Path.of("src/main/resources/io/etcdprobe/export/json");

  static List<DocumentType<?>> documents() {
    return DocumentType.ALL;
  }

  @ParameterizedTest
  @MethodSource("documents")
  void schemaFileMatchesTheJavaRecord(DocumentType<?> document) throws IOException {
    DefaultPrettyPrinter printer = new DefaultPrettyPrinter();
    printer.indentObjectsWith(new DefaultIndenter("  ", "\n"));
    String schema = new ObjectMapper().writer(printer).writeValueAsString(schema(document)) + "\n";

    Generated.assertFile(SCHEMAS.resolve(name(document) + ".schema.json"), schema);
  }

  @ParameterizedTest
  @MethodSource("documents")
  void jsonReferenceLinksToTheSchema(DocumentType<?> document) {
    assertThat(Path.of("../docs/reference/json.md"))
        .content()
        .contains("/" + name(document) + ".schema.json)");
  }

  private static Map<String, Object> schema(DocumentType<?> document) {
    return SchemaBuilder.of(document.schema(), document.type());
  }

  /** Returns the base name of the document's schema file, such as {@code disk-v1}. */
  private static String name(DocumentType<?> document) {
    return document.schema().replaceFirst("[^/]*/", "").replace('/', '-');
  }
}
