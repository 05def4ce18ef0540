package io.etcdprobe.fsync.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.watch.sidecar.SelfReading;
import io.etcdprobe.fsync.host.facts.ProcFs;
import io.etcdprobe.fsync.host.noise.PauseWatch;
import java.nio.file.Files;
import java.nio.file.Path;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SelfReaderTest {

  @Test
  void readsResourceUsageOfOwnProcess() {
    double now = System.currentTimeMillis() / 1000.0;
    try (PauseWatch pauses = PauseWatch.start()) {
      SelfReading reading = new SelfReader(pauses).read(7, null, false);

      assertThat(reading.cpuNanos()).isPositive();
      assertThat(reading.anonymousBytes()).isBetween(1L << 20, reading.residentBytes());
      assertThat(reading.threads()).isGreaterThan(5);
      assertThat(reading.openDescriptors()).isBetween(3, 10_000);
      assertThat(reading.droppedEvents()).isEqualTo(7);
      assertThat(reading.startSeconds()).isBetween(now - 3600, now + 1);
      System.gc();
      SelfReading later = new SelfReader(pauses).read(7, null, false);
      assertThat(later.gcCount()).isGreaterThan(reading.gcCount());
      assertThat(later.gcNanos()).isGreaterThanOrEqualTo(reading.gcNanos());
      assertThat(later.cpuNanos()).isGreaterThanOrEqualTo(reading.cpuNanos());
    }
  }

  @Test
  void countsNewlyOpenedFileDescriptor(@TempDir Path directory) throws Exception {
    try (PauseWatch pauses = PauseWatch.start()) {
      SelfReader reader = new SelfReader(pauses);
      reader.read(0, null, false);
      int before = new SelfReader(pauses).read(0, null, false).openDescriptors();
      try (var open = Files.newOutputStream(directory.resolve("file"))) {
        assertThat(new SelfReader(pauses).read(0, null, false).openDescriptors())
            .isEqualTo(before + 1);
        open.write(1);
      }
      // This second read uses cached kernel values. But droppedEvents must not be cached, so it
      // must equal the new argument.
      assertThat(reader.read(3, null, false).droppedEvents()).isEqualTo(3);
    }
  }

  @Test
  void returnsZeroForUnavailableMetrics(@TempDir Path empty) {
    try (PauseWatch pauses = PauseWatch.start()) {
      SelfReading reading = new SelfReader(pauses, empty).read(0, null, false);

      assertThat(reading.cpuNanos()).isZero();
      assertThat(reading.residentBytes()).isZero();
      assertThat(reading.openDescriptors()).isZero();
    }
  }

  @Test
  void parsesCpuTimeAfterAnyProcessName() {
    String fields = " S 1 1 1 0 -1 4194304 1 2 3 4 150 50 0 0 20 0 14 0 1000 1 1";

    assertThat(cpuNanos("12 (java)" + fields)).isEqualTo(2_000_000_000L);
    assertThat(cpuNanos("12 (a) R 9 (9 9)" + fields)).isEqualTo(2_000_000_000L);
    assertThat(cpuNanos("12 (java) S 1")).isZero();
  }

  @Test
  void matchesStatusFieldOnlyAtStartOfLine() {
    String status = "Name:\tRssAnon: 9\nVmRSS:\t  68644 kB\nRssAnon:\t  31234 kB\nThreads:\t14\n";

    assertThat(SelfReader.kibibytes(status, "RssAnon:")).isEqualTo(31_234);
    assertThat(SelfReader.kibibytes(status, "VmRSS:")).isEqualTo(68_644);
    assertThat(SelfReader.kibibytes(status, "Threads:")).isEqualTo(14);
    assertThat(SelfReader.kibibytes(status, "VmSwap:")).isZero();
    assertThat(SelfReader.kibibytes("Threads:", "Threads:")).isZero();
  }

  @Property(tries = 500)
  void toleratesMalformedInput(@ForAll String text) {
    assertThat(cpuNanos(text)).isNotNegative();
    assertThat(SelfReader.kibibytes("VmRSS:" + text, "VmRSS:")).isNotNegative();
    assertThat(SelfReader.kibibytes(text, "VmRSS:")).isNotNegative();
  }

  private static long cpuNanos(String stat) {
    return SelfReader.cpuNanos(ProcFs.statFields(stat));
  }
}
