package io.etcdprobe.logs.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.incident.Explanation;
import io.etcdprobe.core.incident.evidence.MemberCoverage;
import io.etcdprobe.core.incident.evidence.SourceFacts;
import io.etcdprobe.watch.compress.TestData;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.Random;
import java.util.zip.GZIPOutputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tukaani.xz.LZMA2Options;
import org.tukaani.xz.XZOutputStream;

/** Tests directories and archives with duplicate file names or damaged files. */
class DirectoriesAndArchivesTest {

  private static final String STALL =
      "{\"level\":\"warn\",\"ts\":\"2026-12-01T06:30:00.1Z\",\"caller\":\"wal/wal.go:1\","
          + "\"msg\":\"slow fdatasync\",\"took\":\"3.5s\"}\n";

  @TempDir Path directory;

  private final EvidenceReader reader =
      new EvidenceReader(
          new EvidenceReader.Given(ZoneOffset.UTC, Long.MIN_VALUE, Long.MAX_VALUE, null));

  /** The collector uses the same file name on every node. */
  @Test
  void distinguishesMembersWhoseMetricsFilesShareAName() throws IOException {
    for (int member = 1; member <= 3; member++) {
      String metrics =
          "etcd_server_id{server_id=\"%d\"} 1\ngo_memstats_last_gc_time_seconds 1797000000\n"
              .formatted(member);
      Path nodeDirectory = Files.createDirectory(directory.resolve("node" + member));
      Files.writeString(nodeDirectory.resolve("metrics.txt"), metrics);
      reader.read(nodeDirectory);
    }

    Explanation explanation = reader.explain("test");

    assertThat(explanation.members()).hasSize(3);
    assertThat(explanation.totals()).hasSize(3);
  }

  @ParameterizedTest
  @ValueSource(strings = {"tar", "tar.gz", "tar.xz"})
  void reportsArchiveThatIsTruncatedInsideAFileThatIsSkipped(String type) throws IOException {
    byte[] picture = new byte[600_000];
    new Random(5).nextBytes(picture);
    System.arraycopy("BZh9".getBytes(StandardCharsets.US_ASCII), 0, picture, 0, 4);
    ByteArrayOutputStream archive = new ByteArrayOutputStream();
    try (OutputStream out =
        switch (type) {
          case "tar.gz" -> new GZIPOutputStream(archive);
          case "tar.xz" -> new XZOutputStream(archive, new LZMA2Options(0));
          default -> archive;
        }) {
      out.write(StoreFormatsTest.entry("m1.log", STALL.getBytes(StandardCharsets.UTF_8)));
      out.write(StoreFormatsTest.entry("pictures.bz2", picture));
      out.write(new byte[1024]);
    }
    Path file = directory.resolve("bundle." + type);
    Files.write(file, Arrays.copyOf(archive.toByteArray(), archive.size() / 2));

    // Use a FileInputStream because, like standard input, it can skip past its end without an
    // error.
    try (InputStream in = new FileInputStream(file.toFile())) {
      reader.read(in, "bundle");
    }
    Explanation explanation = reader.explain("test");

    assertThat(explanation.incidents()).hasSize(1);
    assertThat(explanation.sources().getLast().problem())
        .startsWith("cannot be read completely: ")
        .doesNotContain("null");
  }

  /** The unread file may be the log of the member that caused the incident. */
  @Test
  void reportsWhichFileInDirectoryWasNotRead() throws IOException {
    Files.writeString(directory.resolve("list.txt"), "milk\nbread\n");
    Files.writeString(directory.resolve("m1.log"), STALL);
    Files.writeString(directory.resolve("m2.log.bz2"), "BZh91AY");
    reader.read(directory);

    assertThat(reader.explain("test").sources())
        .contains(
            SourceFacts.unread(
                directory + ": 2 other files",
                "of which 1 was not read: m2.log.bz2 has an unsupported compression format. Unpack"
                    + " it first"));
  }

  private static byte[] zipOfTwoLogs() throws IOException {
    ByteArrayOutputStream archive = new ByteArrayOutputStream();
    try (ZipOutputStream zip = new ZipOutputStream(archive)) {
      zip.putNextEntry(new ZipEntry("logs/"));
      zip.putNextEntry(new ZipEntry("logs/m1.log"));
      zip.write(STALL.getBytes(StandardCharsets.UTF_8));
      zip.putNextEntry(new ZipEntry("logs/m2.log.xz"));
      XZOutputStream xz = new XZOutputStream(zip, new LZMA2Options(0));
      xz.write(STALL.getBytes(StandardCharsets.UTF_8));
      xz.finish();
    }
    return archive.toByteArray();
  }

  @Test
  void readsEveryFileInZipArchive() throws IOException {
    reader.read(new ByteArrayInputStream(zipOfTwoLogs()), "bundle.zip");

    Explanation explanation = reader.explain("test");
    assertThat(explanation.members())
        .extracting(MemberCoverage::member)
        .containsExactly("m1", "m2");
    assertThat(explanation.sources()).hasSize(2).allMatch(source -> source.problem() == null);
  }

  @Test
  void explainsWhyZipArchiveIsUnreadableWhereverItIsDamaged() throws IOException {
    byte[] whole = zipOfTwoLogs();
    for (int at = 0; at < whole.length; at++) {
      reader.read(new ByteArrayInputStream(whole, 0, at), "cut.zip");
      byte[] damaged = whole.clone();
      damaged[at] = -1;
      reader.read(new ByteArrayInputStream(damaged), "damaged.zip");
    }

    assertThat(reader.explain("test").sources().stream().map(SourceFacts::problem))
        .filteredOn(problem -> problem != null)
        .hasSizeGreaterThan(whole.length / 2)
        .noneMatch(problem -> problem.contains("null"));
  }

  private void assertReportsTruncationAndKeepsTheStall(byte[] archive, int length) {
    EvidenceReader fresh =
        new EvidenceReader(
            new EvidenceReader.Given(ZoneOffset.UTC, Long.MIN_VALUE, Long.MAX_VALUE, null));
    fresh.read(new ByteArrayInputStream(archive, 0, length), "bundle");
    Explanation explanation = fresh.explain("test");

    assertThat(explanation.incidents()).as("truncated to %d bytes", length).isNotEmpty();
    assertThat(explanation.sources().getLast().problem())
        .as("truncated to %d bytes", length)
        .startsWith("cannot be read completely: ");
  }

  @Test
  void reportsTarArchiveThatIsTruncatedBetweenTwoFiles() {
    byte[] first = StoreFormatsTest.entry("m1.log", STALL.getBytes(StandardCharsets.UTF_8));

    assertReportsTruncationAndKeepsTheStall(first, first.length);
  }

  @Test
  void reportsZipArchiveThatIsTruncatedAnywhereAfterItsFirstFile() throws IOException {
    byte[] whole = zipOfTwoLogs();
    String text = new String(whole, StandardCharsets.ISO_8859_1);
    int second = text.lastIndexOf("PK\3\4");

    for (int length = second; length <= text.lastIndexOf("PK\5\6"); length++) {
      assertReportsTruncationAndKeepsTheStall(whole, length);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"log.gz", "tar.gz"})
  void readsSmallCompressedFileUpToTruncation(String type) throws IOException {
    byte[] log = STALL.getBytes(StandardCharsets.UTF_8);
    ByteArrayOutputStream compressed = new ByteArrayOutputStream();
    try (OutputStream out = new GZIPOutputStream(compressed, true)) {
      out.write(type.equals("tar.gz") ? StoreFormatsTest.entry("m1.log", log) : log);
      out.flush();

      assertReportsTruncationAndKeepsTheStall(compressed.toByteArray(), compressed.size());
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"tar", "tar.gz", "zip", "gz", "utf16.gz"})
  void usesTheStartOfALogThatIsTruncatedInTheMiddle(String type) throws IOException {
    String text = STALL + new String(TestData.lines(30_000), StandardCharsets.UTF_8);
    byte[] log =
        text.getBytes(type.startsWith("utf16") ? StandardCharsets.UTF_16 : StandardCharsets.UTF_8);
    byte[] whole =
        TestData.compress(
            type, type.startsWith("tar") ? StoreFormatsTest.entry("m1.log", log) : log);

    assertReportsTruncationAndKeepsTheStall(whole, whole.length / 2);
  }

  @Test
  void reportsGzipFileWithTruncatedFirstLineWhenReadingADirectory() throws IOException {
    ByteArrayOutputStream compressed = new ByteArrayOutputStream();
    try (OutputStream out = new GZIPOutputStream(compressed, true)) {
      out.write(STALL.getBytes(StandardCharsets.UTF_8), 0, 20);
      out.flush();
      Files.write(directory.resolve("m2.log.gz"), compressed.toByteArray());
    }
    reader.read(directory);

    assertThat(reader.explain("test").sources().getLast().problem()).contains("m2.log.gz");
  }
}
