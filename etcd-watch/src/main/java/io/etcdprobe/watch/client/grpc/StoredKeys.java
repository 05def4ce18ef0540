package io.etcdprobe.watch.client.grpc;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.KeyValue;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RangeResponse;
import io.etcdprobe.core.attribution.keys.KeyScan;
import io.etcdprobe.core.member.ReadError;
import io.etcdprobe.core.member.ReadResult;
import io.etcdprobe.core.watch.space.StoredData;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * Counts the keys that one member stores, with the requests that a {@link KeyScan} plans. They are
 * serializable and at one revision, so they need no quorum and work during an alarm. Only the sizes
 * of the values are kept.
 */
public final class StoredKeys implements AutoCloseable {

  private static final int MAX_REQUESTS = 5000;

  /** A sample is too small until it has taken this many requests, or this many bytes. */
  private static final int USUAL_REQUESTS = 500;

  private static final long USUAL_BYTES = 60_000_000;
  private static final int MAX_RESPONSE_BYTES = 16 << 20;
  private static final long MIN_PAUSE_NANOS = 1_000_000;

  /** Limits the traffic to 20 MB per second. */
  private static final long NANOS_PER_BYTE = 50;

  /** The pause after a request, as a multiple of the time that the member worked on it. */
  private static final int PAUSE_FACTOR = 3;

  private final MemberGrpc member;

  /** Creates a reader, which closes the client when it is closed. */
  public StoredKeys(MemberGrpc member) {
    this.member = member;
  }

  /**
   * Returns whether a count failed because its revision was compacted, so that it can be repeated.
   */
  public static boolean compacted(ReadResult<?> result) {
    ReadError error = result.error();
    return error != null && error.reason().contains("required revision has been compacted");
  }

  /**
   * Counts the keys with a prefix, or returns a one-line error for the user.
   *
   * @param usual the time after which the count ends, once it has the number of keys. The sizes are
   *     then estimated
   * @param longest that time while the sample is small, or the keys are not {@linkplain
   *     StoredData#grouped grouped}
   * @param stop ends the count early when it returns true
   */
  public ReadResult<StoredData> count(
      String prefix, Duration usual, Duration longest, BooleanSupplier stop)
      throws InterruptedException {
    String kubernetes = KubernetesKeys.prefix(member);
    KeyScan scan = new KeyScan(prefix.getBytes(UTF_8), kubernetes);
    long start = System.nanoTime();
    long revision = 0;
    long roundTrip = Long.MAX_VALUE;
    int requests = 0;
    long received = 0;
    for (KeyScan.Request next = scan.next(); next != null; next = scan.next()) {
      ReadResult<RangeResponse> result = member.range(request(next, revision), MAX_RESPONSE_BYTES);
      RangeResponse response = result.answer();
      if (response != null) {
        revision = revision == 0 ? response.getHeader().getRevision() : revision;
        scan.add(response.getCount(), entries(response));
      } else {
        ReadError error = Objects.requireNonNull(result.error());
        if (error.kind() != ReadError.Kind.TOO_LARGE || !scan.readLess()) {
          return ReadResult.failed(start, System.nanoTime(), explained(error, prefix));
        }
      }
      // The fastest request shows the time on the network, during which the member is not busy.
      roundTrip = Math.min(roundTrip, result.nanos());
      long busy = result.nanos() - (requests == 0 ? 0 : roundTrip);
      long bytes = response == null ? 2L * MAX_RESPONSE_BYTES : response.getSerializedSize();
      long pause = Math.max(Math.max(MIN_PAUSE_NANOS, NANOS_PER_BYTE * bytes), PAUSE_FACTOR * busy);
      long elapsed = System.nanoTime() + pause - start;
      received += bytes;
      boolean sampled = requests >= USUAL_REQUESTS || received >= USUAL_BYTES;
      boolean enough =
          ++requests >= MAX_REQUESTS
              || elapsed >= longest.toNanos()
              || (elapsed >= usual.toNanos() && sampled && scan.grouped())
              || stop.getAsBoolean();
      if (enough && scan.countedAll()) {
        break;
      }
      TimeUnit.NANOSECONDS.sleep(pause);
    }
    return ReadResult.answered(start, System.nanoTime(), scan.result(revision));
  }

  private static RangeRequest request(KeyScan.Request range, long revision) {
    return RangeRequest.newBuilder()
        .setKey(ByteString.copyFrom(range.from(), ISO_8859_1))
        .setRangeEnd(ByteString.copyFrom(range.to().isEmpty() ? "\0" : range.to(), ISO_8859_1))
        .setLimit(range.limit())
        .setRevision(revision)
        .setSerializable(true)
        .build();
  }

  private static List<KeyScan.Entry> entries(RangeResponse response) {
    return response.getKvsList().stream().map(StoredKeys::entry).toList();
  }

  private static KeyScan.Entry entry(KeyValue stored) {
    return new KeyScan.Entry(
        stored.getKey().toString(ISO_8859_1), stored.getKey().size() + stored.getValue().size());
  }

  private static ReadError explained(ReadError error, String prefix) {
    return error.kind() != ReadError.Kind.FORBIDDEN
        ? error
        : new ReadError(
            error.kind(),
            error.request(),
            prefix.isEmpty()
                ? "the user may not read all keys. Grant that to its role, or pass --prefix"
                : "the user may not read the keys with this prefix. Grant that to its role");
  }

  @Override
  public void close() {
    member.close();
  }
}
