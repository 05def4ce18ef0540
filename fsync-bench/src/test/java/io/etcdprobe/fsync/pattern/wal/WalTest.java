package io.etcdprobe.fsync.pattern.wal;

import static io.etcdprobe.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.fsync.workspace.Workspace;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

class WalTest {

  @TempDir Path directory;

  @Test
  @Timeout(300)
  void startsNewSegmentsLikeEtcdAndContinuesChecksumChain() throws Exception {
    try (Workspace workspace = Workspace.open(directory);
        Arena memory = Arena.ofConfined();
        Wal wal = new Wal(workspace.wal(), 100_000, Wal.SEGMENT_BYTES)) {
      MemorySegment payload = memory.allocate(100_000);
      int entries = 0;
      int cuts = 0;
      int firstCut = 0;
      while (cuts < 2) {
        wal.append(payload, 0, 100_000);
        entries++;
        if (wal.full()) {
          wal.cut();
          firstCut = cuts == 0 ? entries : firstCut;
          cuts++;
        } else {
          wal.write();
        }
        wal.committed();
      }
      wal.write();
      List<Path> segments = segments(workspace);

      assertThat(segments)
          .extracting(path -> path.getFileName().toString())
          .containsExactly(
              "0000000000000000-0000000000000000.wal",
              "0000000000000001-" + String.format("%016x", firstCut + 1) + ".wal",
              "0000000000000002-" + String.format("%016x", entries + 1) + ".wal");
      // The WAL checks the segment size only after appending entries, so a finished segment is
      // slightly larger than the limit.
      assertThat(Files.size(segments.get(0)))
          .isBetween(Wal.SEGMENT_BYTES, Wal.SEGMENT_BYTES + 2 * 100_100);
      assertThat(Files.size(segments.get(2))).isEqualTo(Wal.SEGMENT_BYTES);
      WalReader reader = new WalReader();
      for (Path segment : segments) {
        reader.read(segment);
      }
      assertThat(reader.records().stream().filter(record -> record.type() == 2)).hasSize(entries);
      assertThat(reader.records().getFirst().type()).isEqualTo(4);
    }
    assertThat(directory).isEmptyDirectory();
  }

  @Test
  @Timeout(300)
  void keepsFiveSegmentsAndRemovesOlderOnes() throws Exception {
    try (Workspace workspace = Workspace.open(directory);
        Arena memory = Arena.ofConfined();
        Wal wal = new Wal(workspace.wal(), 1000, Wal.SEGMENT_BYTES)) {
      MemorySegment payload = memory.allocate(1000);
      for (int i = 0; i < 8; i++) {
        wal.append(payload, 0, 1000);
        wal.cut();
      }
      await("old segments are removed")
          .until(() -> segments(workspace).size() <= SegmentPurge.KEEP);
      assertThat(segments(workspace).getLast().getFileName().toString())
          .startsWith("0000000000000008-");
    }
  }

  @Test
  void skipsAheadSoThatOnlyTheGivenBytesAreLeftInTheSegment() throws Exception {
    try (Workspace workspace = Workspace.open(directory);
        Arena memory = Arena.ofConfined();
        Wal wal = new Wal(workspace.wal(), 1000, Wal.SEGMENT_BYTES)) {
      MemorySegment payload = memory.allocate(1000);
      wal.append(payload, 0, 1000);
      wal.write();
      long written = wal.writtenBytes();
      wal.endSegmentAfter(10_000);
      wal.endSegmentAfter(20_000);
      assertThat(wal.writtenBytes()).as("skipped bytes do not count as written").isEqualTo(written);

      int entries = 0;
      while (!wal.full()) {
        wal.append(payload, 0, 1000);
        wal.write();
        wal.committed();
        entries++;
      }
      assertThat(entries).isBetween(9, 10);
      wal.cut();
      assertThat(segments(workspace)).hasSize(2);
      assertThat(Files.size(segments(workspace).getFirst()))
          .isBetween(Wal.SEGMENT_BYTES, Wal.SEGMENT_BYTES + 2000);
    }
  }

  @Test
  void preallocatesNextSegment() throws Exception {
    try (Workspace workspace = Workspace.open(directory);
        Wal wal = new Wal(workspace.wal(), 1000, Wal.SEGMENT_BYTES)) {
      Path next = directory.resolve(workspace.name()).resolve("wal/0.tmp");
      await("the next segment is allocated")
          .until(() -> Files.exists(next) && Files.size(next) == Wal.SEGMENT_BYTES);
      assertThat(wal.preallocation()).isIn(Preallocation.FALLOCATE, Preallocation.FTRUNCATE);
    }
  }

  private List<Path> segments(Workspace workspace) throws IOException {
    try (Stream<Path> files = Files.list(directory.resolve(workspace.name()).resolve("wal"))) {
      return files.filter(path -> path.toString().endsWith(".wal")).sorted().toList();
    }
  }
}
