package io.etcdprobe.watch.client.grpc;

import static io.etcdprobe.testing.Waits.await;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.etcd.jetcd.api.AuthGrpc;
import io.etcd.jetcd.api.AuthenticateResponse;
import io.etcdprobe.watch.client.access.Access;
import io.etcdprobe.watch.client.access.Credentials;
import io.grpc.Deadline;
import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.ServerServiceDefinition;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.ServerCalls;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class AuthTokenTest {

  private static final Instant NOW = Instant.ofEpochSecond(1000);

  @Test
  void replacesAJwtBeforeItExpires() {
    assertThat(AuthToken.renewalTime(jwt(1300), NOW)).isEqualTo(NOW.plusSeconds(225));
  }

  @Test
  void keepsATokenWithoutAPlausibleExpiry() {
    assertThat(AuthToken.renewalTime(jwt(900), NOW)).isEqualTo(Instant.MAX);
    assertThat(AuthToken.renewalTime("abcdefgh.17", NOW)).isEqualTo(Instant.MAX);
    assertThat(AuthToken.renewalTime("a.bcdef.g", NOW)).isEqualTo(Instant.MAX);
  }

  /** etcd counts a canceled login as a failed request, which a later check would report. */
  @Test
  void waitsForTheLoginOfAnInterruptedCaller() throws Exception {
    CompletableFuture<ServerCallStreamObserver<AuthenticateResponse>> login =
        new CompletableFuture<>();
    Server server =
        NettyServerBuilder.forAddress(new InetSocketAddress("127.0.0.1", 0))
            .addService(
                ServerServiceDefinition.builder(AuthGrpc.SERVICE_NAME)
                    .addMethod(
                        AuthGrpc.getAuthenticateMethod(),
                        ServerCalls.asyncUnaryCall((_, reply) ->
                            login.complete((ServerCallStreamObserver<AuthenticateResponse>) reply)))
                    .build())
            .build()
            .start();
    Credentials credentials = Credentials.of(new Access(null, null, null, null, "a", "b"));
    Duration patience = Duration.ofMinutes(1);
    AuthToken token = new AuthToken(credentials);
    ManagedChannel channel =
        NettyChannelBuilder.forAddress("127.0.0.1", server.getPort()).usePlaintext().build();
    try {
      Thread caller =
          Thread.ofPlatform()
              .start(() ->
                  catchThrowable(
                      () -> token.renew(channel, null, Deadline.after(1, TimeUnit.MINUTES))));
      ServerCallStreamObserver<AuthenticateResponse> reply = login.get(1, TimeUnit.MINUTES);
      caller.interrupt();
      caller.join();

      Thread closer = Thread.ofPlatform().start(() -> token.finishLogin(patience));
      await("the closer waits or ends")
          .until(() -> !closer.isAlive() || closer.getState() == Thread.State.TIMED_WAITING);
      assertThat(closer.isAlive()).isTrue();
      assertThat(reply.isCancelled()).isFalse();
      reply.onNext(AuthenticateResponse.getDefaultInstance());
      reply.onCompleted();
      closer.join();
    } finally {
      channel.shutdownNow();
      server.shutdownNow();
    }
  }

  private static String jwt(long expiry) {
    byte[] claims = ("{\"exp\":" + expiry + ",\"revision\":7,\"username\":\"a\"}").getBytes(UTF_8);
    return "head." + Base64.getUrlEncoder().withoutPadding().encodeToString(claims) + ".signature";
  }
}
