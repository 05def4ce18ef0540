package io.etcdprobe.fsync.pattern.bolt;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.fsync.workspace.Workspace;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CommitStreamTest {

  @TempDir Path directory;

  @ParameterizedTest
  @CsvSource({"512,1,4096", "512,15,4096", "2300,2,4096", "100,10,4096", "2300,15,65536"})
  void writesOnlyAFewPagesPerCommitOnQuietCluster(int payload, int proposals, int pageBytes)
      throws Exception {
    try (Workspace workspace = Workspace.open(directory);
        CommitStream stream =
            new CommitStream(workspace.root(), payload, new SplittableRandom(1), pageBytes)) {
      stream.commit(proposals);
      long before = stream.writtenBytes();
      int commits = 50;
      for (int i = 0; i < commits; i++) {
        stream.commit(proposals);
      }
      double pages = (double) (stream.writtenBytes() - before) / commits / pageBytes - 1;

      assertThat(pages).isBetween(2.0, 8.0);
    }
  }

  @Test
  void growsFileInStepsOf16Mib() throws Exception {
    try (Workspace workspace = Workspace.open(directory);
        CommitStream stream =
            new CommitStream(workspace.root(), 2300, new SplittableRandom(1), 4096)) {
      Path file = directory.resolve(workspace.name()).resolve("db");
      assertThat(Files.size(file)).isEqualTo(4 * 4096);
      stream.commit(1);
      assertThat(Files.size(file)).isEqualTo(4 * 4096 + CommitStream.GROWTH_BYTES);
    }
  }

  @Test
  void limitsFileSize() throws Exception {
    try (Workspace workspace = Workspace.open(directory);
        CommitStream stream =
            new CommitStream(workspace.root(), 1_000_000, new SplittableRandom(1))) {
      for (int i = 0; i < 12; i++) {
        stream.commit(40);
      }
      assertThat(Files.size(directory.resolve(workspace.name()).resolve("db")))
          .isLessThan(CommitStream.LARGEST_FILE_BYTES + (200L << 20));
    }
  }
}
