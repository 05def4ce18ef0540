package io.etcdprobe.watch.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KnownNodesTest {

  private static final Path STORED = Path.of("../lab/stored/d28312567/nodes.json");

  private final List<String> notices = new ArrayList<>();

  @TempDir Path directory;

  @Test
  void readsAndWritesTheStoredFormat() {
    KnownNodes nodes = KnownNodes.read(STORED, notices::add).orElseThrow();

    nodes.write(directory.resolve("nodes.json"));

    assertThat(nodes.nodes()).extracting(KnownNodes.Node::member).containsExactly("m1", "m2", "m3");
    assertThat(directory.resolve("nodes.json"))
        .as("a new format needs a file in lab/stored")
        .hasSameTextualContentAs(STORED);
    assertThat(notices).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"'{\"nodes\":', is damaged", "'{\"schema\":\"etcd-probe/nodes/v2\"}', a newer"})
  void reportsAndKeepsAnUnreadableFile(String content, String message) throws IOException {
    Path file = Files.writeString(directory.resolve("nodes.json"), content);
    Path earlier = Files.writeString(directory.resolve("nodes.json.unreadable"), "earlier");
    KnownNodes nodes = new KnownNodes(List.of(), false, "");

    assertThat(KnownNodes.read(file, notices::add)).isEmpty();
    nodes.write(file);

    assertThat(KnownNodes.read(file, notices::add)).contains(nodes);
    assertThat(notices).singleElement().asString().contains(message);
    assertThat(earlier).hasContent("earlier");
    assertThat(directory.resolve("nodes.json.unreadable.2")).hasContent(content);
  }
}
