package io.etcdprobe.logs.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.incident.Incident;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A cause must fit the time and the size of what the log shows. */
class WhatTheEvidenceShowsTest {

  private static final String SLOW_APPLY =
      """
      {"level":"warn","ts":"2027-01-10T04:12:33.402Z","caller":"etcdserver/util.go:166",\
      "msg":"apply request took too long","took":"2.04s","expected-duration":"100ms","prefix":"",\
      "request":"header:<ID:1 > put:<key:\\"a\\" value_size:%d >","response":"size:5"}
      """;

  private static final String PANIC = "panic: etcdserver: leader changed\n";

  /** Three real members were restarted with https://, while the member list kept http://. */
  @Test
  void doesNotBlameAStopForAnOutageThatGoesOnAfterTheRestart() throws IOException {
    List<Path> logs =
        Stream.of("node1", "node2", "node3")
            .map(each -> Path.of("src/test/resources/tls-switch", each + ".log.xz"))
            .toList();

    assertThat(Answer.explained(logs).incidents())
        .extracting(Incident::cause)
        .containsExactly(Cause.ADDRESS_MISMATCH);
  }

  @ParameterizedTest
  @CsvSource({"8, DISK_STALL", "20000000, OVERLOAD"})
  void suspectsOverloadOnlyIfTheLogShowsLoad(int bytes, Cause cause) {
    assertThat(Answer.explained(SLOW_APPLY.formatted(bytes)).incidents())
        .extracting(Incident::member, Incident::cause)
        .containsExactly(tuple("m1", cause));
  }

  @ParameterizedTest
  @CsvSource({"'', true", "a line of another program, false"})
  void takesAClientsPanicForTheEndOfEtcdOnlyIfTheyShareTheOutput(String between, boolean crashed) {
    String log = SLOW_APPLY.formatted(8) + (between.isEmpty() ? "" : between + "\n") + PANIC;

    assertThat(Answer.of(log).contains(Cause.CRASHED.key())).isEqualTo(crashed);
  }
}
