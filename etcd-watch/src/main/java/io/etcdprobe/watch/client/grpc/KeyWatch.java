package io.etcdprobe.watch.client.grpc;

import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.WatchCreateRequest;
import io.etcd.jetcd.api.WatchGrpc;
import io.etcd.jetcd.api.WatchRequest;
import io.etcd.jetcd.api.WatchResponse;
import io.etcdprobe.core.attribution.keys.KeyActivity;
import io.etcdprobe.core.attribution.keys.KeyCounter;
import io.etcdprobe.core.watch.member.ReadError;
import io.etcdprobe.core.watch.member.ReadResult;
import io.etcdprobe.watch.client.access.ClientUrl;
import io.etcdprobe.watch.client.access.Credentials;
import io.etcdprobe.watch.client.access.Identity;
import io.etcdprobe.watch.client.access.NameService;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.Deadline;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.Locale;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Watches the keys of one member for a short time, and counts which are written. The member sends
 * each new value with its key, so the watch ends early if that is too much: it takes 16 MB at once
 * and 4 MB a second. It has a connection of its own, which delays no other request. It needs the
 * right to read the keys.
 *
 * <p>It does not set the option {@code fragment}, because splitting messages costs the member CPU
 * time that {@code etcdctl watch} does not.
 */
public final class KeyWatch {

  private static final MethodDescriptor<WatchRequest, WatchResponse> METHOD =
      WatchGrpc.getWatchMethod();

  /**
   * What to watch.
   *
   * @param prefix of the keys; empty for all
   * @param secretNames whether Secrets are reported by name instead of by namespace
   * @param deletions whether the member sends deletions too
   * @param maxMessageBytes size of the largest message to accept. A larger one ends the watch
   */
  public record Request(
      String prefix, boolean secretNames, boolean deletions, int maxMessageBytes) {

    /** Returns the request for {@code top}. */
    public static Request forTop(String prefix, boolean secretNames) {
      return new Request(prefix, secretNames, true, 16 << 20);
    }

    /**
     * Returns the request for findings, which anyone who reaches the listener may read. A message
     * is buffered whole, and a sidecar has only 16 MiB for the buffers of all its connections.
     */
    public static Request forFindings() {
      return new Request("", false, false, 4 << 20);
    }
  }

  /**
   * What a watch may take.
   *
   * @param atOnce at its beginning
   * @param perSecond besides, for each second that passed
   */
  record Limit(long atOnce, long perSecond) {

    boolean exceeded(long amount, long nanos) {
      return amount > atOnce + perSecond * (nanos / 1e9);
    }
  }

  static final Limit BYTES = new Limit(16_000_000, 4_000_000);
  static final Limit CHANGES = new Limit(50_000, 10_000);

  private final ClientUrl url;
  private final Credentials credentials;
  private final Duration timeout;
  private final ChannelFactory channels;
  private final AuthToken login;
  private final Limit bytes;
  private final CountDownLatch stopped = new CountDownLatch(1);

  /**
   * Does not connect yet.
   *
   * @param endpoint one of the member's client URLs
   * @param timeout until the watch begins
   * @throws IllegalArgumentException if the endpoint is not such a URL; the message is for the user
   */
  public KeyWatch(URI endpoint, Credentials credentials, Duration timeout, GrpcThreads threads) {
    this(endpoint, credentials, timeout, threads, BYTES);
  }

  KeyWatch(
      URI endpoint, Credentials credentials, Duration timeout, GrpcThreads threads, Limit bytes) {
    this.url = ClientUrl.of(endpoint);
    this.credentials = credentials;
    this.timeout = timeout;
    this.channels = new ChannelFactory(url, credentials, timeout, threads, NameService.SYSTEM);
    this.login = new AuthToken(credentials);
    this.bytes = bytes;
  }

  /** The nanoseconds from the begin of this watch to the next that keep the limits a second. */
  public static long leastPeriodNanos(KeyActivity counted) {
    double changes = counted.putsPerSecond() + counted.deletesPerSecond();
    long period =
        Math.round(
            counted.watchedNanos()
                * Math.max(
                    counted.bytesPerSecond() / BYTES.perSecond(), changes / CHANGES.perSecond()));
    // The member has encoded a dropped message, too.
    return period
        + (counted.droppedMessage()
            ? TimeUnit.SECONDS.toNanos(BYTES.atOnce() / BYTES.perSecond())
            : 0);
  }

  /** Ends the watch early, from another thread. What was counted until then is its result. */
  public void stop() {
    stopped.countDown();
  }

  /**
   * Watches and counts. An error is a line for the user.
   *
   * @param nanos how long, above 0
   */
  public ReadResult<KeyActivity> run(Request wanted, long nanos) throws InterruptedException {
    long start = System.nanoTime();
    Identity identity = channels.identity();
    KeptChannel.Line line = new KeptChannel.Line(channels.open(identity), identity);
    try {
      WatchRequest request = request(wanted);
      Deadline deadline = Deadline.after(timeout.toNanos(), TimeUnit.NANOSECONDS);
      Stream stream = new Stream(wanted);
      Status failure = stream.run(line, "", request, deadline, nanos);
      if (failure != null && login.helps(failure, "")) {
        String token = login.renew(line.channel(), "", deadline);
        stream = new Stream(wanted);
        failure = stream.run(line, token, request, deadline, nanos);
      }
      return failure == null
          ? ReadResult.answered(start, System.nanoTime(), stream.counted())
          : failed(start, failure, line);
    } catch (StatusRuntimeException refused) {
      return failed(start, refused.getStatus(), line);
    } finally {
      line.channel().shutdownNow();
    }
  }

  private ReadResult<KeyActivity> failed(long start, Status status, KeptChannel.Line line) {
    ReadError error =
        new GrpcFault(url, credentials, timeout).explain(METHOD.getFullMethodName(), status, line);
    String user = credentials.access().user();
    return ReadResult.failed(
        start,
        System.nanoTime(),
        error.kind() != ReadError.Kind.FORBIDDEN
            ? error
            : new ReadError(
                error.kind(),
                url
                    + " Watch: "
                    + (user == null ? "the probe" : "the user " + user)
                    + " may not read these keys"));
  }

  /** Returns the request of {@code etcdctl watch --prefix}, at most with a filter added. */
  static WatchRequest request(Request wanted) {
    String prefix = wanted.prefix();
    byte[] from = prefix.isEmpty() ? new byte[1] : prefix.getBytes(StandardCharsets.UTF_8);
    WatchCreateRequest.Builder create =
        WatchCreateRequest.newBuilder()
            .setKey(ByteString.copyFrom(from))
            .setRangeEnd(ByteString.copyFrom(prefix.isEmpty() ? from : after(from)));
    if (!wanted.deletions()) {
      create.addFilters(WatchCreateRequest.FilterType.NODELETE);
    }
    return WatchRequest.newBuilder().setCreateRequest(create).build();
  }

  /** The first key behind all that begin so. The bytes of text are below 0xff. */
  private static byte[] after(byte[] prefix) {
    byte[] after = Arrays.copyOf(prefix, prefix.length);
    after[after.length - 1]++;
    return after;
  }

  /** The status that a member gives as text when it refuses a watch (rpctypes/error.go). */
  private static Status refusal(String reason) {
    String lower = reason.toLowerCase(Locale.ROOT);
    Status code =
        lower.contains("permission denied")
            ? Status.PERMISSION_DENIED
            : lower.contains("invalid auth token")
                ? Status.UNAUTHENTICATED
                : lower.contains("user name is empty") || lower.contains("auth store is old")
                    ? Status.INVALID_ARGUMENT
                    : Status.ABORTED;
    int text = reason.indexOf("etcdserver: ");
    return code.withDescription(
        text >= 0 ? reason.substring(text) : "etcdserver: the watch was cancelled " + reason);
  }

  /** One call. Its methods run on the connections' thread, except for {@link #run}. */
  private final class Stream extends ClientCall.Listener<KeyChanges> implements KeyChanges.Sink {

    private final int maxMessageBytes;
    private final KeyCounter counter;
    private final CountDownLatch created = new CountDownLatch(1);
    private final CountDownLatch ended = new CountDownLatch(1);
    private @Nullable ClientCall<WatchRequest, KeyChanges> call;
    private @Nullable Status failure;
    private long createdAt;
    private long endedAt;
    private boolean dropped;

    Stream(Request wanted) {
      maxMessageBytes = wanted.maxMessageBytes();
      counter = wanted.secretNames() ? KeyCounter.showingSecrets() : new KeyCounter();
    }

    /** Returns why it failed; null if it counted. */
    @Nullable Status run(
        KeptChannel.Line line, String token, WatchRequest request, Deadline deadline, long nanos)
        throws InterruptedException {
      ClientCall<WatchRequest, KeyChanges> open =
          AuthToken.bearing(line.channel(), token)
              .newCall(
                  METHOD.toBuilder(METHOD.getRequestMarshaller(), new KeyChanges.Marshaller(this))
                      .build(),
                  CallOptions.DEFAULT
                      .withExecutor(Runnable::run)
                      .withMaxInboundMessageSize(maxMessageBytes));
      synchronized (this) {
        call = open;
      }
      try {
        open.start(this, new Metadata());
        open.request(1);
        open.sendMessage(request);
        if (!created.await(deadline.timeRemaining(TimeUnit.NANOSECONDS), TimeUnit.NANOSECONDS)) {
          return Status.DEADLINE_EXCEEDED;
        }
        long due = System.nanoTime() + nanos;
        while (ended.getCount() > 0 && due - System.nanoTime() > 0) {
          // Whichever comes first; a stop may come a moment later.
          if (stopped.await(Math.min(due - System.nanoTime(), 50_000_000L), TimeUnit.NANOSECONDS)) {
            break;
          }
        }
        end(null);
        synchronized (this) {
          return failure;
        }
      } finally {
        open.cancel("watched long enough", null);
      }
    }

    @Override
    public synchronized void changed(byte[] key, int valueBytes, boolean deleted) {
      if (ended.getCount() == 0) {
        return;
      }
      if (deleted) {
        counter.delete(key);
      } else {
        counter.put(key, valueBytes);
      }
    }

    @Override
    public synchronized void onMessage(KeyChanges message) {
      if (ended.getCount() == 0 || call == null) {
        return;
      }
      if (message.cancelled()) {
        end(refusal(message.reason()));
        return;
      }
      if (message.created()) {
        createdAt = System.nanoTime();
        created.countDown();
      }
      long passed = System.nanoTime() - createdAt;
      if (bytes.exceeded(counter.bytes(), passed) || CHANGES.exceeded(counter.changes(), passed)) {
        end(null);
      } else {
        call.request(1);
      }
    }

    @Override
    public synchronized void onClose(Status status, Metadata trailers) {
      // gRPC refuses a message that is too large by its header, and cancels the call.
      if (created.getCount() == 0
          && ended.getCount() > 0
          && status.getCode() == Status.Code.RESOURCE_EXHAUSTED) {
        dropped = true;
        end(null);
        return;
      }
      end(status.isOk() ? Status.UNAVAILABLE.withDescription("ended by the member") : status);
    }

    private synchronized void end(@Nullable Status reason) {
      if (ended.getCount() > 0) {
        failure = reason;
        endedAt = System.nanoTime();
        ended.countDown();
        created.countDown();
      }
    }

    synchronized KeyActivity counted() {
      KeyActivity counted = counter.over(Math.max(1, endedAt - createdAt));
      return dropped ? counted.withDroppedMessage() : counted;
    }
  }
}
