package io.etcdprobe.logs.log;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.io.JsonStringEncoder;
import io.etcdprobe.core.incident.Explanation;
import io.etcdprobe.core.incident.event.Event;
import io.etcdprobe.core.incident.event.EventType;
import io.etcdprobe.core.incident.evidence.MemberCoverage;
import io.etcdprobe.core.incident.evidence.SourceFacts;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests interleaved lines of three members as collectors write them, and in archives. */
class StoreFormatsTest {

  /**
   * A log line of a member.
   *
   * @param member the member's pod or host
   */
  private record Line(String member, String text) {

    String quoted() {
      return new String(JsonStringEncoder.getInstance().quoteAsString(text));
    }

    String time() {
      int at = text.indexOf("\"ts\":\"") + 6;
      return text.substring(at, at + 24);
    }

    /**
     * Fills in a record template, where M is the member, T the time and L the JSON-escaped line.
     */
    String in(String record) {
      return record.replace("<M>", member).replace("<T>", time()).replace("<L>", quoted());
    }
  }

  private static List<Line> lines() throws IOException {
    return new String(FormatsTest.read("members-stern.log"), StandardCharsets.UTF_8)
        .lines()
        .map(line ->
            new Line(line.substring(0, line.indexOf(' ')), line.substring(line.indexOf('{'))))
        .toList();
  }

  private static String all(List<Line> lines, String record) {
    return lines.stream().map(line -> line.in(record) + "\n").collect(Collectors.joining());
  }

  /** Formats that have one log line per line. */
  private enum Store {
    SPLUNK_JSON(lines ->
        all(
            lines,
            "{\"preview\":false,\"offset\":0,\"result\":{\"_raw\":\"<L>\",\"_time\":\"<T>\","
                + "\"host\":\"<M>\",\"index\":\"k8s\",\"source\":\"/var/log/x.log\"}}")),
    VECTOR(lines ->
        all(
            lines,
            "{\"file\":\"/var/log/pods/kube-system_<M>_0f/etcd/0.log\",\"kubernetes\":"
                + "{\"container_name\":\"etcd\",\"pod_name\":\"<M>\"},\"message\":\"<L>\","
                + "\"source_type\":\"kubernetes_logs\",\"timestamp\":\"<T>\"}")),
    LOGCLI_JSONL(lines ->
        all(
            lines,
            "{\"labels\":{\"job\":\"kube-system/etcd\",\"pod\":\"<M>\"},\"line\":\"<L>\","
                + "\"timestamp\":\"<T>\"}")),
    KUBECTL_PREFIX_TIMESTAMPS(lines ->
        lines.stream()
            .map(line -> line.in("[pod/<M>/etcd] <T> ") + line.text + "\n")
            .collect(Collectors.joining())),
    CLUSTER_INFO_DUMP(lines ->
        "{\n    \"kind\": \"NodeList\",\n    \"apiVersion\": \"v1\",\n    \"items\": []\n}\n"
            + members()
                .map(member ->
                    lines.stream()
                        .filter(line -> line.member.equals(member))
                        .map(line -> line.text + "\n")
                        .collect(
                            Collectors.joining(
                                "",
                                "==== START logs for container etcd of pod kube-system/"
                                    + member
                                    + " ====\n",
                                "==== END logs for container etcd of pod kube-system/"
                                    + member
                                    + " ====\n")))
                .collect(Collectors.joining()));

    private final Function<List<Line>, String> export;

    Store(Function<List<Line>, String> export) {
      this.export = export;
    }
  }

  private static Stream<String> members() {
    return Stream.of("etcd-m1", "etcd-m2", "etcd-m3");
  }

  private static List<byte[]> apart(BiFunction<String, List<String>, byte[]> file)
      throws IOException {
    List<Line> lines = lines();
    return members()
        .map(member ->
            file.apply(
                member,
                lines.stream().filter(line -> line.member.equals(member)).map(Line::text).toList()))
        .toList();
  }

  private static void assertTheSame(Explanation exported) throws IOException {
    Explanation plain =
        FormatsTest.explained(apart((member, lines) -> FormatsTest.bytes(lines)), "etcd-m");
    assertThat(exported.members())
        .extracting(MemberCoverage::member)
        .containsExactlyInAnyOrder("etcd-m1", "etcd-m2", "etcd-m3");
    assertThat(FormatsTest.events(exported)).isEqualTo(FormatsTest.events(plain)).isNotEmpty();
    assertThat(FormatsTest.suspects(exported)).isEqualTo(FormatsTest.suspects(plain)).isNotEmpty();
    assertThat(exported.incidents().getFirst().events())
        .filteredOn(event -> event.type() == EventType.SLOW_FDATASYNC)
        .extracting(Event::member)
        .containsExactly("etcd-m3");
  }

  @ParameterizedTest
  @EnumSource(Store.class)
  void assignsEachExportedLineToItsMember(Store store) throws IOException {
    assertTheSame(
        FormatsTest.explained(store.export.apply(lines()).getBytes(StandardCharsets.UTF_8)));
  }

  /** Returns one file of a tar archive, without the end marker. A long name gets a pax header. */
  static byte[] entry(String name, byte[] content) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (TarArchiveOutputStream tar = new TarArchiveOutputStream(bytes)) {
      tar.setLongFileMode(TarArchiveOutputStream.LONGFILE_POSIX);
      TarArchiveEntry entry = new TarArchiveEntry(name);
      entry.setSize(content.length);
      tar.putArchiveEntry(entry);
      tar.write(content);
      tar.closeArchiveEntry();
      return bytes.toByteArray();
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
  }

  private static byte[] gzipped(byte[] content) throws IOException {
    ByteArrayOutputStream gzipped = new ByteArrayOutputStream();
    try (GZIPOutputStream out = new GZIPOutputStream(gzipped)) {
      out.write(content);
    }
    return gzipped.toByteArray();
  }

  private static byte[] mustGather() throws IOException {
    ByteArrayOutputStream tar = new ByteArrayOutputStream();
    String directory = "must-gather.local.5421342344627712289/quay-io-openshift-release-dev/";
    tar.write(entry(directory + "version", "4.17\n".getBytes(StandardCharsets.UTF_8)));
    for (byte[] each :
        apart((member, lines) ->
            entry(
                directory
                    + "namespaces/openshift-etcd/pods/"
                    + member
                    + "/etcd/etcd/logs/current.log",
                FormatsTest.bytes(lines)))) {
      tar.write(each);
    }
    tar.write(new byte[1024]);
    return tar.toByteArray();
  }

  @Test
  void givesSameResultForArchiveAsForUnpackedDirectory() throws IOException {
    Explanation explanation = FormatsTest.explained(gzipped(mustGather()));

    assertTheSame(explanation);
    assertThat(explanation.sources()).hasSize(4);
    assertThat(explanation.sources().getLast())
        .isEqualTo(SourceFacts.unread("the-file: 1 other file", null));
  }

  @Test
  void reportsTruncatedArchive() throws IOException {
    byte[] tar = mustGather();
    Explanation cut = FormatsTest.explained(Arrays.copyOf(tar, tar.length - 3_000));

    assertThat(cut.sources().getLast().problem()).startsWith("cannot be read completely: ");
    assertThat(cut.members()).isNotEmpty();
  }

  /** Guards against archives such as {@code r.tar.gz}, which contains itself. */
  @Test
  void stopsAtArchiveNestingLimit() throws IOException {
    byte[] archive = mustGather();
    for (int i = 0; i < 10; i++) {
      archive = entry("r" + i + ".tar", archive);
    }

    Explanation explanation = FormatsTest.explained(archive);

    assertThat(explanation.members()).isEmpty();
    assertThat(explanation.sources()).hasSize(1);
  }
}
