package io.etcdprobe.watch.client.grpc;

import static io.etcdprobe.testing.Waits.await;
import static io.etcdprobe.watch.client.grpc.GrpcTestSupport.answer;
import static io.etcdprobe.watch.client.grpc.GrpcTestSupport.error;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import io.etcdprobe.core.member.Alarm;
import io.etcdprobe.core.member.MemberInfo;
import io.etcdprobe.core.member.ReadError.Kind;
import io.etcdprobe.core.member.ReadResult;
import io.etcdprobe.core.member.StatusReading;
import io.etcdprobe.testing.AllVersions;
import io.etcdprobe.testing.EtcdBuild;
import io.etcdprobe.testing.EtcdMember;
import io.etcdprobe.testing.FreePorts;
import io.etcdprobe.testing.MemoryDirectory;
import io.etcdprobe.testing.Nightly;
import io.etcdprobe.testing.Programs;
import io.etcdprobe.watch.client.access.Access;
import io.etcdprobe.watch.client.access.AccessException;
import io.etcdprobe.watch.client.access.Credentials;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests gRPC requests without TLS or authentication. Some tests use real etcd members, and others
 * use servers that are not etcd.
 */
@AllVersions
@Timeout(180)
@ParameterizedClass(name = "{0}")
@MethodSource("io.etcdprobe.testing.EtcdBuild#all")
class MemberGrpcIT {

  private static final Duration SHORT = Duration.ofMillis(300);

  @TempDir(factory = MemoryDirectory.class)
  static Path directory;

  private static GrpcThreads threads;
  private static EtcdMember etcd;

  @Parameter EtcdBuild build;

  @BeforeParameterizedClassInvocation
  static void startMember(EtcdBuild given) throws Exception {
    given.require();
    Path home = Files.createTempDirectory(directory, "member");
    GrpcTestSupport.silenceLoggers();
    threads = new GrpcThreads();
    etcd = EtcdMember.launch(given, home);
    awaitLeader(etcd);
  }

  @AfterParameterizedClassInvocation
  static void stopMember() {
    if (etcd != null) {
      etcd.close();
      threads.close();
      etcd = null;
    }
  }

  private static void awaitLeader(EtcdMember member) throws AccessException {
    try (MemberGrpc client = member(member.endpoint(), Duration.ofSeconds(2))) {
      await("the member is the leader")
          .until(() -> !member.alive() || client.linearizableRead("a").ok());
    }
  }

  private static MemberGrpc member(URI endpoint, Duration timeout) throws AccessException {
    return new MemberGrpc(endpoint, Credentials.of(Access.PLAIN), timeout, threads);
  }

  @Test
  void readsKeysStatusAlarmsAndMembersFromHealthyMember() throws Exception {
    try (MemberGrpc member = member(etcd.endpoint(), GrpcTestSupport.LONG_TIMEOUT)) {
      long revision = answer(member.emptyWrite("/etcd-probe/canary"));
      etcd.put("another", new byte[1]);
      assertThat(answer(member.linearizableRead("/etcd-probe/canary"))).isEqualTo(revision + 1);
      assertThat(answer(member.serializableRead("/not/there"))).isEqualTo(revision + 1);

      StatusReading status = answer(member.status());
      assertThat(status.version()).startsWith("3.");
      assertThat(status.leaderId()).isEqualTo(status.memberId()).matches("[0-9a-f]{1,16}");
      assertThat(status.clusterId()).matches("[0-9a-f]{1,16}");
      assertThat(status.term()).isPositive();
      assertThat(status.raftIndex()).isGreaterThanOrEqualTo(status.appliedIndex()).isPositive();
      assertThat(status.dbBytes()).isGreaterThanOrEqualTo(status.dbInUseBytes()).isPositive();
      assertThat(status.learner()).isFalse();
      assertThat(status.errors()).isEmpty();

      assertThat(answer(member.alarms())).isEmpty();
      MemberInfo self = answer(member.members()).getFirst();
      assertThat(self.id()).isEqualTo(status.memberId());
      assertThat(self.name()).isEqualTo("m1");
      assertThat(self.clientUrls()).containsExactly(etcd.endpoint().toString());
      assertThat(self.peerUrls()).hasSize(1);
    }
  }

  @Test
  void emptyWriteGoesThroughRaftButChangesNoKey() throws Exception {
    try (MemberGrpc member = member(etcd.endpoint(), GrpcTestSupport.LONG_TIMEOUT)) {
      etcd.put("exists", new byte[] {'v'});
      long revision = answer(member.linearizableRead("exists"));
      long index = answer(member.status()).raftIndex();

      assertThat(answer(member.emptyWrite("missing"))).isEqualTo(revision);
      assertThat(answer(member.emptyWrite("exists"))).isEqualTo(revision);

      assertThat(answer(member.status()).raftIndex()).isGreaterThanOrEqualTo(index + 2);
      assertThat(etcd.ctl("get", "missing").strip()).isEmpty();
      assertThat(etcd.ctl("get", "exists", "--print-value-only").strip()).isEqualTo("v");
    }
  }

  @Test
  void reportsCorruptAlarmByName(@TempDir(factory = MemoryDirectory.class) Path data)
      throws Exception {
    try (EtcdMember corrupt = EtcdMember.launch(build, data);
        MemberGrpc member = member(corrupt.endpoint(), GrpcTestSupport.LONG_TIMEOUT)) {
      awaitLeader(corrupt);
      corrupt.raiseAlarm("CORRUPT");

      assertThat(answer(member.alarms())).containsExactly(new Alarm("0", "CORRUPT"));
      error(member.emptyWrite("/etcd-probe/canary"), Kind.CORRUPT);
    }
  }

  @Test
  void reusesOneConnectionForAllCalls() throws Exception {
    try (Relay relay = new Relay(etcd.endpoint());
        MemberGrpc member = member(relay.endpoint(), GrpcTestSupport.LONG_TIMEOUT)) {
      for (int i = 0; i < 10; i++) {
        answer(member.status());
        answer(member.alarms());
        answer(member.emptyWrite("/etcd-probe/canary"));
        answer(member.serializableRead("/etcd-probe/canary"));
      }
      assertThat(relay.accepted()).isEqualTo(1);
    }
  }

  @Test
  void reportsFullDatabase(@TempDir(factory = MemoryDirectory.class) Path data) throws Exception {
    try (EtcdMember small = EtcdMember.launch(build, data, "--quota-backend-bytes=65536");
        MemberGrpc member = member(small.endpoint(), GrpcTestSupport.LONG_TIMEOUT)) {
      awaitLeader(small);
      assertThatThrownBy(() -> small.put("large", new byte[100_000]))
          .isInstanceOf(IOException.class);
      assertThat(error(member.emptyWrite("/etcd-probe/canary"), Kind.NO_SPACE).text())
          .contains("rejects writes");
      assertThat(answer(member.alarms()))
          .containsExactly(new Alarm(answer(member.status()).memberId(), "NOSPACE"));
      assertThat(answer(member.status()).errors()).isNotEmpty();
      answer(member.linearizableRead("/etcd-probe/canary"));
    }
  }

  @Test
  void reportsConnectionRefused() throws Exception {
    try (MemberGrpc member = member(closedPort(), GrpcTestSupport.LONG_TIMEOUT)) {
      ReadResult<?> refused = member.status();
      assertThat(error(refused, Kind.REFUSED).text()).contains("connection refused");
      assertThat(refused.nanos()).isLessThan(GrpcTestSupport.LONG_TIMEOUT.toNanos() / 2);
    }
  }

  /** Each refusal replaces the channel, which another thread may just have taken. */
  @Test
  void reportsConnectionRefusedToConcurrentCalls() throws Exception {
    try (MemberGrpc member = member(closedPort(), GrpcTestSupport.LONG_TIMEOUT);
        ExecutorService callers = Executors.newFixedThreadPool(8)) {
      Callable<ReadResult<?>> call = member::status;
      for (Future<ReadResult<?>> result : callers.invokeAll(Collections.nCopies(1000, call))) {
        error(result.get(), Kind.REFUSED);
      }
    }
  }

  @Test
  void reportsUnreachableNetwork() throws Exception {
    try (MemberGrpc member =
        member(URI.create("http://224.0.0.1:2379"), GrpcTestSupport.LONG_TIMEOUT)) {
      assertThat(error(member.status(), Kind.NO_ROUTE).text()).contains("network is unreachable");
    }
  }

  private static URI closedPort() throws IOException {
    return URI.create("http://127.0.0.1:" + FreePorts.one());
  }

  @Test
  void reportsUnresolvableHost() throws Exception {
    try (MemberGrpc member =
        member(URI.create("http://no-such-host.invalid:1"), GrpcTestSupport.LONG_TIMEOUT)) {
      error(member.status(), Kind.UNRESOLVABLE);
      error(member.emptyWrite("a"), Kind.UNRESOLVABLE);
    }
  }

  @Nightly
  @ParameterizedTest
  @ValueSource(strings = {"http", "https"})
  void timesOutWhenServerAcceptsButNeverResponds(String scheme) throws Exception {
    try (ServerSocket silent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        MemberGrpc member =
            member(URI.create(scheme + "://127.0.0.1:" + silent.getLocalPort()), SHORT)) {
      for (int i = 0; i < 3; i++) {
        ReadResult<?> late = member.status();
        assertThat(error(late, Kind.NO_CONNECTION).text())
            .contains("connection timed out after 300ms");
        assertThat(late.nanos()).isBetween(SHORT.toNanos() / 2, 10 * SHORT.toNanos());
      }
    }
  }

  @Test
  void cancelsRequestWhenThreadIsInterrupted() throws Exception {
    try (ServerSocket silent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        MemberGrpc member =
            member(
                URI.create("http://127.0.0.1:" + silent.getLocalPort()), Duration.ofMinutes(5))) {
      CompletableFuture<ReadResult<StatusReading>> outcome = new CompletableFuture<>();
      CompletableFuture<Boolean> interrupted = new CompletableFuture<>();
      Thread caller =
          Thread.ofVirtual()
              .start(() -> {
                outcome.complete(member.status());
                interrupted.complete(Thread.currentThread().isInterrupted());
              });
      await("the caller waits for the response")
          .until(() -> caller.getState() == Thread.State.WAITING);
      assertThat(outcome).isNotDone();
      caller.interrupt();
      assertThat(outcome.get(40, TimeUnit.SECONDS).ok()).isFalse();
      assertThat(interrupted.get(40, TimeUnit.SECONDS))
          .as("the thread's interrupt flag is still set")
          .isTrue();
    }
  }

  @Test
  void detectsHttpServerThatIsNotEtcd() throws Exception {
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 50);
    server.start();
    URI endpoint = URI.create("http://127.0.0.1:" + server.getAddress().getPort());
    try (MemberGrpc member = member(endpoint, GrpcTestSupport.LONG_TIMEOUT)) {
      for (int i = 0; i < 5; i++) {
        error(member.status(), Kind.NOT_ETCD);
      }
    } finally {
      server.stop(0);
    }
  }

  @Nightly
  @Test
  void timesOutOnPausedMemberAndRecoversWhenItResumes(
      @TempDir(factory = MemoryDirectory.class) Path data) throws Exception {
    try (EtcdMember halted = EtcdMember.launch(build, data);
        MemberGrpc member = member(halted.endpoint(), SHORT)) {
      awaitLeader(halted);
      answer(member.status());
      halted.halt();
      assertThat(error(member.status(), Kind.TIMEOUT).text()).contains("timed out after");
      for (int i = 0; i < 5; i++) {
        // The kernel accepts new connections, but the paused member does not respond.
        assertThat(member.status().error())
            .satisfies(error -> assertThat(error.kind()).isIn(Kind.TIMEOUT, Kind.NO_CONNECTION));
      }
      halted.resume();
      assertThat(secondsUntilAnswered(member)).isLessThan(2);
    }
  }

  @Test
  void reportsAWriteThatSucceedsAfterItsTimeout(@TempDir(factory = MemoryDirectory.class) Path data)
      throws Exception {
    try (EtcdMember halted = EtcdMember.launch(build, data);
        MemberGrpc member = member(halted.endpoint(), Duration.ofSeconds(2))) {
      awaitLeader(halted);
      await("the client is connected").until(() -> member.status().ok());
      CompletableFuture<ReadResult<Long>> late = new CompletableFuture<>();
      halted.halt();
      ReadResult<Long> timeout =
          member.emptyWrite("key", new LateResponse<>(Duration.ofMinutes(1), late::complete));
      halted.resume();

      error(timeout, Kind.TIMEOUT);
      assertThat(late)
          .succeedsWithin(Duration.ofSeconds(30))
          .returns(true, ReadResult::ok)
          .matches(response -> response.nanos() > timeout.nanos());
    }
  }

  @Nightly
  @Test
  void reconnectsAfterMemberIsKilledAndRestarted(
      @TempDir(factory = MemoryDirectory.class) Path data) throws Exception {
    try (EtcdMember killed = EtcdMember.launch(build, data);
        MemberGrpc member = member(killed.endpoint(), GrpcTestSupport.LONG_TIMEOUT)) {
      awaitLeader(killed);
      answer(member.emptyWrite("/etcd-probe/canary"));
      killed.kill();
      assertThat(member.status().ok()).isFalse();
      for (int i = 0; i < 20; i++) {
        error(member.status(), Kind.REFUSED);
      }
      killed.restart();
      awaitLeader(killed);
      assertThat(secondsUntilAnswered(member)).isLessThan(2);
    }
  }

  private static double secondsUntilAnswered(MemberGrpc member) {
    long start = System.nanoTime();
    await("the member responds").until(() -> member.status().ok());
    return (System.nanoTime() - start) / 1e9;
  }

  @Nightly
  @Test
  void hangingPutDoesNotBlockStatusRequests(@TempDir(factory = MemoryDirectory.class) Path data)
      throws Exception {
    List<EtcdMember> pair = EtcdMember.launchPair(build, data);
    try (EtcdMember one = pair.getFirst();
        EtcdMember two = pair.getLast();
        MemberGrpc member = member(one.endpoint(), Duration.ofSeconds(1))) {
      awaitLeader(one);
      two.halt();
      CompletableFuture<ReadResult<Long>> put =
          CompletableFuture.supplyAsync(() -> member.emptyWrite("/etcd-probe/canary"));
      int answered = 0;
      while (!put.isDone()) {
        ReadResult<StatusReading> status = member.status();
        answer(status);
        assertThat(status.nanos()).isLessThan(1_000_000_000);
        answered++;
      }
      assertThat(answered).isGreaterThan(10);
      assertThat(put.join().ok()).isFalse();
      two.resume();
      await("writes succeed again").until(() -> member.emptyWrite("/etcd-probe/canary").ok());
    }
  }

  @Test
  void leaksNoThreadsOrDescriptorsWhenConnectionsAreRefused() throws Exception {
    try (MemberGrpc member = member(closedPort(), GrpcTestSupport.LONG_TIMEOUT)) {
      for (int i = 0; i < 20; i++) {
        error(member.status(), Kind.REFUSED);
      }
      long descriptors = descriptors();
      int running = Thread.activeCount();
      for (int i = 0; i < 500; i++) {
        error(member.status(), Kind.REFUSED);
      }
      await("descriptors are closed").until(() -> descriptors() <= descriptors + 5);
      await("the threads have exited").until(() -> Thread.activeCount() <= running + 2);
      assertThat(Thread.getAllStackTraces().keySet().stream().map(Thread::getName))
          .noneMatch(name -> name.startsWith("grpc-"));
    }
  }

  private static long descriptors() {
    try (Stream<Path> open = Files.list(Path.of("/proc/self/fd"))) {
      return open.count();
    } catch (IOException unreadable) {
      throw new AssertionError(unreadable);
    }
  }

  @Test
  void doesNotLoadClassesOfTheVertxLibrary() throws Exception {
    try (MemberGrpc member = member(etcd.endpoint(), GrpcTestSupport.LONG_TIMEOUT)) {
      answer(member.status());
      Path histogram = Files.createTempFile(directory, "classes", ".txt");
      Programs.run(
          new ProcessBuilder(
              "sh",
              "-c",
              "\"$0\" \"$1\" VM.class_hierarchy > \"$2\"",
              Path.of(System.getProperty("java.home"), "bin", "jcmd").toString(),
              Long.toString(ProcessHandle.current().pid()),
              histogram.toString()));
      assertThat(Files.readString(histogram))
          .contains("io.etcd.jetcd.api.MaintenanceGrpc")
          .doesNotContain("io.vertx.");
    }
  }

  @Test
  void stopsThreadsOnClose() throws Exception {
    GrpcThreads own = new GrpcThreads();
    try (own;
        MemberGrpc member =
            new MemberGrpc(
                etcd.endpoint(), Credentials.of(Access.PLAIN), GrpcTestSupport.LONG_TIMEOUT, own)) {
      answer(member.status());
    }
    assertThat(own.loops().isTerminated()).isTrue();
    assertThat(own.resolvers().isShutdown()).isTrue();
  }

  @Test
  void failsRequestsAfterClose() throws Exception {
    MemberGrpc member = member(etcd.endpoint(), GrpcTestSupport.LONG_TIMEOUT);
    answer(member.status());
    member.close();
    error(member.status(), Kind.OTHER);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "localhost:2379",
        "ftp://a:1",
        "http://a/b",
        "http://u:secret@a:1",
        "http://a:70000"
      })
  void rejectsInvalidEndpoint(String endpoint) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> member(URI.create(endpoint), SHORT))
        .withMessageContaining("is not a valid URL such as https://10.0.0.1:2379")
        .withMessageNotContaining("secret");
  }
}
