package io.etcdprobe.watch.client.grpc;

import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.WatchCreateRequest;
import io.etcd.jetcd.api.WatchGrpc;
import io.etcd.jetcd.api.WatchRequest;
import io.etcd.jetcd.api.WatchResponse;
import io.etcdprobe.core.attribution.keys.KeyActivity;
import io.etcdprobe.core.attribution.keys.KeyCounter;
import io.etcdprobe.core.member.ReadError;
import io.etcdprobe.core.member.ReadResult;
import io.etcdprobe.watch.client.access.ClientUrl;
import io.etcdprobe.watch.client.access.Credentials;
import io.etcdprobe.watch.client.access.Identity;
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
 * Watches the keys of one member for a short time and counts the writes to them. The watch requires
 * read permission on the keys. It uses its own connection, so it delays no other request.
 *
 * <p>The member sends the full value of every write, which can be a lot of traffic. So the watch
 * has a budget of 16 MB, plus 4 MB for each elapsed second. It stops early if it receives more.
 *
 * <p>The watch does not set the {@code fragment} option. Splitting messages would make the member
 * use more CPU time than it does for {@code etcdctl watch}.
 */
public final class KeyWatch {

  private static final MethodDescriptor<WatchRequest, WatchResponse> METHOD =
      WatchGrpc.getWatchMethod();

  /**
   * Specifies the keys and events to watch.
   *
   * @param prefix the key prefix, or an empty string for all keys
   * @param secretNames whether Secrets are reported by name instead of by namespace
   * @param deletions whether the member also sends delete events
   * @param maxMessageBytes the maximum message size in bytes. A larger message stops the watch.
   */
  public record Request(
      String prefix, boolean secretNames, boolean deletions, int maxMessageBytes) {

    /** Returns the watch request that the {@code top} command uses. */
    public static Request forTop(String prefix, boolean secretNames) {
      return new Request(prefix, secretNames, true, 16 << 20);
    }

    /**
     * Returns a watch request that finds the most often written keys, so that a finding (a reported
     * problem) can list them.
     *
     * <p>Secret names are left out, because anyone who can reach the probe's HTTP port can read
     * findings. The message size limit is low, because each message must fit in a buffer. A sidecar
     * has only 16 MiB for the buffers of all its connections.
     */
    public static Request forFindings() {
      return new Request("", false, false, 4 << 20);
    }
  }

  /**
   * Limits the number of bytes or events that a watch may receive.
   *
   * @param atOnce the amount allowed from the start
   * @param perSecond the additional amount allowed for each elapsed second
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
   * Creates a watch without connecting yet.
   *
   * @param endpoint one of the member's client URLs
   * @param timeout the maximum time to wait for the watch to start
   * @throws IllegalArgumentException if the endpoint is not a client URL. The message is meant for
   *     the user.
   */
  public KeyWatch(URI endpoint, Credentials credentials, Duration timeout, GrpcThreads threads) {
    this(endpoint, credentials, timeout, threads, BYTES);
  }

  KeyWatch(
      URI endpoint, Credentials credentials, Duration timeout, GrpcThreads threads, Limit bytes) {
    this.url = ClientUrl.of(endpoint);
    this.credentials = credentials;
    this.timeout = timeout;
    this.channels =
        new ChannelFactory(url, credentials, timeout, threads, credentials.access().names());
    this.login = new AuthToken(credentials);
    this.bytes = bytes;
  }

  /**
   * Returns how long after the start of the last watch the next watch may start, in nanoseconds.
   * The delay keeps the average traffic within the limits for bytes and events per second.
   *
   * @param counted what the last watch counted
   */
  public static long minPeriodNanos(KeyActivity counted) {
    double changes = counted.putsPerSecond() + counted.deletesPerSecond();
    long period =
        Math.round(
            counted.watchedNanos()
                * Math.max(
                    counted.bytesPerSecond() / BYTES.perSecond(), changes / CHANGES.perSecond()));
    // If a message was too large to read, the next watch starts later, because the member still had
    // the work of encoding that message.
    return period
        + (counted.droppedMessage()
            ? TimeUnit.SECONDS.toNanos(BYTES.atOnce() / BYTES.perSecond())
            : 0);
  }

  /**
   * Stops the watch early from another thread. The watch then returns what it has counted so far.
   */
  public void stop() {
    stopped.countDown();
  }

  /**
   * Runs the watch and returns the counts, or a one-line error for the user.
   *
   * @param nanos the duration of the watch, greater than 0
   */
  public ReadResult<KeyActivity> run(Request wanted, long nanos) throws InterruptedException {
    long start = System.nanoTime();
    channels.refresh();
    Identity identity = channels.identity();
    KeptChannel.Line line = new KeptChannel.Line(channels.open(identity), identity);
    try {
      WatchRequest request = request(wanted);
      Deadline deadline = Deadline.after(timeout.toNanos(), TimeUnit.NANOSECONDS);
      Stream stream = new Stream(wanted);
      Status failure = stream.run(line, "", request, deadline, nanos);
      if (failure != null && login.needsRenewal(failure, "")) {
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
                url + " Watch",
                (user == null ? "the probe" : "the user " + user) + " may not read these keys"));
  }

  /**
   * Builds the request that {@code etcdctl watch --prefix} sends, plus an optional filter that
   * omits delete events.
   */
  static WatchRequest request(Request wanted) {
    String prefix = wanted.prefix();
    byte[] from = prefix.isEmpty() ? new byte[1] : prefix.getBytes(StandardCharsets.UTF_8);
    WatchCreateRequest.Builder create =
        WatchCreateRequest.newBuilder()
            .setKey(ByteString.copyFrom(from))
            .setRangeEnd(ByteString.copyFrom(prefix.isEmpty() ? from : prefixEnd(from)));
    if (!wanted.deletions()) {
      create.addFilters(WatchCreateRequest.FilterType.NODELETE);
    }
    return WatchRequest.newBuilder().setCreateRequest(create).build();
  }

  /**
   * Returns the end of the key range for a prefix, which is the prefix with its last byte increased
   * by 1. That byte cannot overflow, because UTF-8 never contains 0xff.
   */
  private static byte[] prefixEnd(byte[] prefix) {
    byte[] prefixEnd = Arrays.copyOf(prefix, prefix.length);
    prefixEnd[prefixEnd.length - 1]++;
    return prefixEnd;
  }

  /**
   * Converts a member's reason for rejecting a watch to a gRPC status. The texts come from etcd's
   * rpctypes/error.go.
   */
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

  /** Handles one watch call. All methods except {@link #run} run on the event loop thread. */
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

    /** Runs the watch and returns the failure status, or null on success. */
    @Nullable Status run(
        KeptChannel.Line line, String token, WatchRequest request, Deadline deadline, long nanos)
        throws InterruptedException {
      ClientCall<WatchRequest, KeyChanges> open =
          AuthToken.withToken(line.channel(), token)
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
          // Wait for a stop request, but wake up every 50ms to check whether the watch has ended.
          if (stopped.await(Math.min(due - System.nanoTime(), 50_000_000L), TimeUnit.NANOSECONDS)) {
            break;
          }
        }
        end(null);
        synchronized (this) {
          return failure;
        }
      } finally {
        open.cancel("the watch is complete", null);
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
      // RESOURCE_EXHAUSTED means that gRPC canceled the watch because a message was too large. gRPC
      // reads the size from the message's header.
      if (created.getCount() == 0
          && ended.getCount() > 0
          && status.getCode() == Status.Code.RESOURCE_EXHAUSTED) {
        dropped = true;
        end(null);
        return;
      }
      end(status.isOk() ? Status.UNAVAILABLE.withDescription("closed by the member") : status);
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
