package io.etcdprobe.lab.cluster;

import io.etcdprobe.core.common.timing.Schedule;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Sends requests at a fixed rate to each member in turn, without waiting for earlier responses.
 * When {@link #IN_FLIGHT} requests are pending, further requests are skipped and counted.
 */
public final class ClientLoad implements AutoCloseable {

  private static final int IN_FLIGHT = 256;
  private static final int KEYS = 1000;
  private static final int MIB = 1 << 20;
  private static final int FILL_BYTES = MIB / 2;
  private static final Duration FILL_TIMEOUT = Duration.ofSeconds(30);
  private static final long SEED = 0x6c6f6164;
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  private final Gateway gateway;
  private final List<String> urls;
  private final AtomicLong answered = new AtomicLong();
  private final AtomicLong failed = new AtomicLong();
  private final AtomicLong notSent = new AtomicLong();
  private final Semaphore permits = new Semaphore(IN_FLIGHT);
  private final List<Sent> record = new ArrayList<>();
  private boolean recording;
  private @Nullable Thread thread;

  /**
   * A request of a recording client.
   *
   * @param sentNanos when it was sent, as a {@link System#nanoTime} value
   * @param tookNanos the time until it succeeded or failed, or for how long it has waited so far
   */
  public record Sent(long sentNanos, long tookNanos, boolean pending, boolean failed) {}

  private interface Request {
    String body(long k);
  }

  private ClientLoad(Gateway gateway, List<String> urls) {
    this.gateway = gateway;
    this.urls = urls;
  }

  /** Starts a load that puts values of the given size, cycling through {@link #KEYS} keys. */
  public static ClientLoad puts(Gateway gateway, List<String> urls, int rate, int bytes) {
    byte[] value = new byte[bytes];
    new Random(SEED).nextBytes(value);
    String text = Base64.getEncoder().encodeToString(value);
    List<String> bodies = new ArrayList<>();
    for (int k = 0; k < KEYS; k++) {
      bodies.add(Gateway.base64("/lab/key-%04d".formatted(k)));
    }
    ClientLoad load = new ClientLoad(gateway, urls);
    load.start(
        rate,
        "/v3/kv/put",
        k -> "{\"key\":\"" + bodies.get((int) (k % KEYS)) + "\",\"value\":\"" + text + "\"}");
    return load;
  }

  /** Rewrites keys in one transaction per second, which gives compactions work at little cost. */
  public static ClientLoad churn(Gateway gateway, List<String> urls, int keys) {
    List<String> puts = new ArrayList<>();
    for (int k = 0; k < keys; k++) {
      puts.add("{\"request_put\":{\"key\":\"" + Gateway.base64("/lab/churn-" + k) + "\"}}");
    }
    String body = "{\"success\":[" + String.join(",", puts) + "]}";
    ClientLoad load = new ClientLoad(gateway, urls);
    load.start(1, "/v3/kv/txn", k -> body);
    return load;
  }

  /** Starts a client that writes or reads one key through one member, and records each request. */
  public static ClientLoad recorded(Gateway gateway, String url, int rate, boolean writes) {
    String key = "{\"key\":\"" + Gateway.base64("/lab/recorded") + "\"}";
    ClientLoad load = new ClientLoad(gateway, List.of(url));
    load.recording = true;
    load.start(rate, writes ? "/v3/kv/put" : "/v3/kv/range", k -> key);
    return load;
  }

  /** Returns the requests of a {@link #recorded} client, the oldest first. */
  public List<Sent> requests() {
    long now = System.nanoTime();
    synchronized (record) {
      return record.stream()
          .map(each ->
              each.pending ? new Sent(each.sentNanos, now - each.sentNanos, true, false) : each)
          .toList();
    }
  }

  /** Starts a load that reads all of the lab's keys with linearizable range requests. */
  public static ClientLoad reads(Gateway gateway, List<String> urls, int rate) {
    String body =
        "{\"key\":\""
            + Gateway.base64("/lab/")
            + "\",\"range_end\":\""
            + Gateway.base64("/lab0")
            + "\"}";
    ClientLoad load = new ClientLoad(gateway, urls);
    load.start(rate, "/v3/kv/range", k -> body);
    return load;
  }

  /**
   * Fills the database with the given number of MiB. Each value is written to a new key. The
   * clients that {@code ClientLoad} runs later do not read or write these keys.
   */
  static void fill(Gateway gateway, List<String> urls, String prefix, int mib) throws IOException {
    byte[] value = new byte[FILL_BYTES];
    new Random(SEED).nextBytes(value);
    String text = Base64.getEncoder().encodeToString(value);
    int all = mib * (MIB / FILL_BYTES);
    for (int done = 0; done < all; done += urls.size()) {
      List<CompletableFuture<Boolean>> pending = new ArrayList<>();
      for (int i = 0; i < urls.size(); i++) {
        String key = Gateway.base64(prefix + (done + i));
        String body = "{\"key\":\"" + key + "\",\"value\":\"" + text + "\"}";
        pending.add(gateway.send(urls.get(i), "/v3/kv/put", body, FILL_TIMEOUT));
      }
      if (!pending.stream().allMatch(CompletableFuture::join)) {
        throw new IOException("the database could not be filled");
      }
    }
  }

  private void start(int rate, String path, Request request) {
    thread = Thread.ofPlatform().daemon().name("client-load").start(() -> run(rate, path, request));
  }

  private void run(int rate, String path, Request request) {
    Schedule schedule = new Schedule(System.nanoTime(), rate);
    for (long k = 0; !Thread.currentThread().isInterrupted(); k++) {
      long wait = schedule.intendedNanos(k) - System.nanoTime();
      while (wait > 0) {
        LockSupport.parkNanos(wait);
        if (Thread.currentThread().isInterrupted()) {
          return;
        }
        wait = schedule.intendedNanos(k) - System.nanoTime();
      }
      if (permits.tryAcquire()) {
        send(urls.get((int) (k % urls.size())), path, request.body(k));
      } else {
        notSent.incrementAndGet();
      }
    }
  }

  @SuppressWarnings(
      "FutureReturnValueIgnored") // The future is not needed, because its callback counts the
  // request as successful or failed.
  private void send(String url, String path, String body) {
    long sent = System.nanoTime();
    int index;
    synchronized (record) {
      index = record.size();
      if (recording) {
        record.add(new Sent(sent, 0, true, false));
      }
    }
    gateway
        .send(url, path, body, TIMEOUT)
        .whenComplete((success, never) -> {
          permits.release();
          boolean succeeded = Boolean.TRUE.equals(success);
          (succeeded ? answered : failed).incrementAndGet();
          if (recording) {
            synchronized (record) {
              record.set(index, new Sent(sent, System.nanoTime() - sent, false, !succeeded));
            }
          }
        });
  }

  /** Returns the numbers of successful, failed and skipped requests as text. */
  public String summary() {
    return "%d answered, %d failed, %d not sent"
        .formatted(answered.get(), failed.get(), notSent.get());
  }

  @Override
  public void close() {
    if (thread != null) {
      thread.interrupt();
    }
  }
}
