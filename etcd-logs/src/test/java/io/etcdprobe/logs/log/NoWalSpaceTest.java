package io.etcdprobe.logs.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.incident.Explanation;
import io.etcdprobe.core.incident.Incident;
import io.etcdprobe.core.incident.event.EventText;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.time.ZoneOffset;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests a volume with no space for the next WAL segment. etcd logs this once, hours before it
 * exits.
 */
class NoWalSpaceTest {

  /**
   * The lines come from etcd 3.5.30, 3.4.23 with zap, and 3.4.23 with capnslog, on a 100 MB volume.
   */
  @ParameterizedTest
  @ValueSource(
      strings = {
        """
        {"level":"info","ts":"2026-12-21T04:19:11.700000Z","caller":"etcdserver/raft.go:1",\
        "msg":"restarting local member","local-member-id":"8e9e05c52164694d"}
        {"level":"error","ts":"2026-12-21T04:19:11.848852Z","caller":"wal/file_pipeline.go:81",\
        "msg":"failed to preallocate space when creating a new WAL","size":64000000,\
        "error":"no space left on device"}
        """,
        """
        {"level":"info","ts":"2026-12-21T04:19:11.700Z","caller":"etcdserver/raft.go:1",\
        "msg":"restarting local member","local-member-id":"8e9e05c52164694d"}
        {"level":"warn","ts":"2026-12-21T04:19:11.848Z","caller":"wal/file_pipeline.go:80",\
        "msg":"failed to preallocate space when creating a new WAL","size":64000000,\
        "error":"no space left on device"}
        """,
        """
        2026-12-21 04:19:24.100000 I | etcdserver: starting member 8e9e05c52164694d in cluster cdf8
        2026-12-21 04:19:24.191469 E | wal: failed to allocate space when creating new wal file \
        (no space left on device)
        """
      })
  void reportsFullDiskWhenNextWalSegmentDoesNotFit(String log) {
    EvidenceReader reader =
        new EvidenceReader(
            new EvidenceReader.Given(ZoneOffset.UTC, Long.MIN_VALUE, Long.MAX_VALUE, null));
    reader.read(new ByteArrayInputStream(log.getBytes(StandardCharsets.UTF_8)), "m1.log");

    Explanation explanation = reader.explain("test");

    assertThat(explanation.incidents()).hasSize(1);
    Incident incident = explanation.incidents().getFirst();
    assertThat(incident.suspects().getFirst().cause()).isEqualTo(Cause.DISK_FULL);
    assertThat(incident.suspects().getFirst().evidence())
        .extracting(EventText::of)
        .containsExactly("had no room for the next WAL segment (64 MB)");
  }
}
