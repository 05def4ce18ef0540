package io.etcdprobe.watch.client.grpc;

import io.etcd.jetcd.api.AuthGrpc;
import io.etcd.jetcd.api.AuthenticateRequest;
import io.etcd.jetcd.api.AuthenticateResponse;
import io.etcd.jetcd.api.ClusterGrpc;
import io.etcd.jetcd.api.MaintenanceGrpc;
import io.etcdprobe.watch.client.access.Credentials;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.Deadline;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.MetadataUtils;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Manages the probe's login at one member. With a password, it logs in before the first request, as
 * etcdctl does. Otherwise etcd would take the certificate's name for the user, and log a warning.
 */
final class AuthToken {

  // The name of the metadata field is from etcd (TokenFieldNameGRPC in
  // api/v3rpc/rpctypes/metadatafields.go).
  private static final Metadata.Key<String> TOKEN =
      Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER);

  /**
   * The delay before a rejected password or certificate name is tried again. The member logs each
   * attempt, and must hash the password. A new password in the password file is tried immediately.
   */
  private static final long REFUSAL_HOLDS_NANOS = Duration.ofSeconds(10).toNanos();

  /**
   * The requests that do not wait for a login, which needs a quorum. Many releases answer them
   * without a user, and no release logs their refusal.
   */
  private static final Set<String> WITHOUT_LOGIN =
      Set.of(
          MaintenanceGrpc.getStatusMethod().getFullMethodName(),
          ClusterGrpc.getMemberListMethod().getFullMethodName());

  private static final Pattern JWT =
      Pattern.compile("[\\w-]+\\.((?:[\\w-]{4}){1,256}(?:[\\w-]{2,3})?)\\.[\\w-]+");
  private static final Pattern EXPIRY = Pattern.compile("\"exp\":(\\d{1,12})");
  private static final long MIN_LIFETIME_SECONDS = 10;

  private final Credentials credentials;
  private final ReentrantLock renewing = new ReentrantLock();

  /** The token. It is null without a login, and empty if authentication is off. */
  private volatile @Nullable String token;

  private volatile Instant renewAt = Instant.MAX;
  private volatile @Nullable Refusal refusal;

  /** Whether the certificate's name is known to be a user. */
  private volatile boolean knownName;

  private volatile @Nullable Login latest;

  private record Login(Future<AuthenticateResponse> response, long startNanos) {}

  private record Refusal(Status status, @Nullable String password, long atNanos) {}

  AuthToken(Credentials credentials) {
    this.credentials = credentials;
  }

  /** Returns the current token, or an empty string if there is none. */
  String held() {
    return Objects.requireNonNullElse(token, "");
  }

  /**
   * Returns the token to send with a request, or an empty string for none. Logs in if necessary.
   *
   * @throws StatusRuntimeException if the login fails, or was refused recently
   */
  String token(Channel channel, MethodDescriptor<?, ?> method, Deadline deadline) {
    String held = token;
    if (held == null
        ? WITHOUT_LOGIN.contains(method.getFullMethodName())
        : Instant.now().isBefore(renewAt)) {
      return Objects.requireNonNullElse(held, "");
    }
    if (credentials.access().user() != null) {
      return renew(channel, held, deadline);
    }
    repeatRefusal();
    return "";
  }

  /** Returns whether a call that failed with this status could succeed with a new token. */
  boolean needsRenewal(Status status, String used) {
    return credentials.access().user() != null
        && (EtcdError.invalidToken(status)
            || EtcdError.requiresUser(status)
            || EtcdError.outdatedUser(status)
            || (used.isEmpty() && (EtcdError.denied(status) || EtcdError.unknownUser(status))));
  }

  /**
   * Returns the real reason for a failure. Most requests get "permission denied" if the
   * certificate's name is no user. Only those that need the root role say so.
   *
   * @param needsRoot sends such a request, and returns its status
   */
  Status reason(Status failure, Supplier<Status> needsRoot) {
    if (credentials.access().user() != null || knownName || !EtcdError.denied(failure)) {
      return failure;
    }
    Status precise = needsRoot.get();
    if (!EtcdError.unknownUser(precise)) {
      knownName = EtcdError.denied(precise);
      return failure;
    }
    refusal = new Refusal(precise, null, System.nanoTime());
    return precise;
  }

  /**
   * Returns a new token to replace the rejected one. If several threads call this at once, only one
   * of them authenticates.
   *
   * @throws StatusRuntimeException if the member does not return a token
   */
  String renew(Channel channel, @Nullable String used, Deadline deadline) {
    if (!locked(deadline)) {
      throw Status.DEADLINE_EXCEEDED
          .withDescription("timed out waiting for an auth token")
          .asRuntimeException();
    }
    try {
      String held = token;
      if (held == null || held.equals(used)) {
        // If the login fails, the old token must not be sent again, because etcd logs it.
        token = null;
        held = authenticate(channel, deadline);
        renewAt = renewalTime(held, Instant.now());
        token = held;
      }
      return held;
    } finally {
      renewing.unlock();
    }
  }

  /**
   * Returns when to replace a token, because etcd logs the use of an expired one. A JWT is replaced
   * after three quarters of its lifetime. A simple token does not expire while it is in use.
   */
  static Instant renewalTime(String token, Instant now) {
    Matcher jwt = JWT.matcher(token);
    Matcher expiry =
        EXPIRY.matcher(
            jwt.matches()
                ? new String(Base64.getUrlDecoder().decode(jwt.group(1)), StandardCharsets.UTF_8)
                : "");
    long seconds = expiry.find() ? Long.parseLong(expiry.group(1)) - now.getEpochSecond() : 0;
    // If our clock is far ahead, each token looks expired, and we would log in all the time.
    return seconds < MIN_LIFETIME_SECONDS ? Instant.MAX : now.plusSeconds(seconds * 3 / 4);
  }

  private boolean locked(Deadline deadline) {
    try {
      return renewing.tryLock(deadline.timeRemaining(TimeUnit.NANOSECONDS), TimeUnit.NANOSECONDS);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  private void repeatRefusal() {
    Refusal last = refusal;
    if (last != null
        && System.nanoTime() - last.atNanos() < REFUSAL_HOLDS_NANOS
        && Objects.equals(credentials.password(), last.password())) {
      throw last.status().asRuntimeException();
    }
  }

  private String authenticate(Channel channel, Deadline deadline) {
    repeatRefusal();
    String password = Objects.requireNonNullElse(credentials.reloadPassword(), "");
    String user = Objects.requireNonNullElse(credentials.access().user(), "");
    Future<AuthenticateResponse> response =
        ClientCalls.futureUnaryCall(
            channel.newCall(
                AuthGrpc.getAuthenticateMethod(), CallOptions.DEFAULT.withDeadline(deadline)),
            AuthenticateRequest.newBuilder().setName(user).setPassword(password).build());
    latest = new Login(response, System.nanoTime());
    try {
      String given = response.get().getToken();
      refusal = null;
      return given;
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw Status.CANCELLED.withDescription("interrupted").asRuntimeException();
    } catch (ExecutionException failed) {
      StatusRuntimeException fault = Status.fromThrowable(failed).asRuntimeException();
      if (EtcdError.authenticationOff(fault.getStatus())) {
        return "";
      }
      if (EtcdError.refusedPassword(fault.getStatus())) {
        refusal = new Refusal(fault.getStatus(), password, System.nanoTime());
      }
      throw fault;
    }
  }

  /**
   * Waits for a login that is under way, until it has reached an age. etcd would count a canceled
   * login as a failed proposal and a failed request.
   */
  void finishLogin(Duration maxAge) {
    Login login = latest;
    if (login == null) {
      return;
    }
    try {
      long left = login.startNanos() + maxAge.toNanos() - System.nanoTime();
      var _ = login.response().get(left, TimeUnit.NANOSECONDS);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    } catch (ExecutionException | TimeoutException over) {
      // Nobody needs the token anymore.
    }
  }

  /** Returns a channel that adds the token to every call. */
  static Channel withToken(Channel channel, String token) {
    if (token.isEmpty()) {
      return channel;
    }
    Metadata headers = new Metadata();
    headers.put(TOKEN, token);
    return ClientInterceptors.intercept(
        channel, MetadataUtils.newAttachHeadersInterceptor(headers));
  }
}
