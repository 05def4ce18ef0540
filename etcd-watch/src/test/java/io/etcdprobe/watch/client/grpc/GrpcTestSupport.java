package io.etcdprobe.watch.client.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.member.ReadError;
import io.etcdprobe.core.member.ReadResult;
import java.time.Duration;
import java.util.Objects;
import java.util.logging.Level;
import java.util.logging.Logger;

/** Provides assertions on request results and other helpers for gRPC tests. */
final class GrpcTestSupport {

  // Keep references, because java.util.logging forgets the level of an unreferenced logger.
  private static final Logger GRPC = Logger.getLogger("io.grpc");
  private static final Logger NETTY = Logger.getLogger("io.netty");

  /** A generous timeout for requests that are expected to get a response. */
  static final Duration LONG_TIMEOUT = Duration.ofSeconds(10);

  private GrpcTestSupport() {}

  static void silenceLoggers() {
    System.setProperty("slf4j.internal.verbosity", "ERROR");
    GRPC.setLevel(Level.OFF);
    NETTY.setLevel(Level.OFF);
  }

  static <T> T answer(ReadResult<T> outcome) {
    assertThat(outcome.error()).isNull();
    return Objects.requireNonNull(outcome.answer());
  }

  static ReadError error(ReadResult<?> outcome, ReadError.Kind kind) {
    ReadError error =
        Objects.requireNonNull(outcome.error(), () -> "expected an error, but got: " + outcome);
    assertThat(error.kind()).as(error.text()).isEqualTo(kind);
    assertThat(error.text()).startsWith("http").doesNotContain("\n");
    return error;
  }
}
