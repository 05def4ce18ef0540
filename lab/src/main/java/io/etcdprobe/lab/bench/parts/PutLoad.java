package io.etcdprobe.lab.bench.parts;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.KV;
import io.etcdprobe.core.common.timing.Schedule;
import java.nio.charset.StandardCharsets;
import java.util.Random;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/**
 * Sends puts at a fixed rate, without waiting for earlier responses. When {@link #IN_FLIGHT} puts
 * are pending, the next one is delayed.
 */
public final class PutLoad implements AutoCloseable {

  /**
   * The maximum number of pending puts. It is far below the number at which etcd rejects requests.
   */
  static final int IN_FLIGHT = 512;

  private static final int KEYS = 1000;
  private static final long SEED = 0x707574;

  private final Client client;
  private final KV puts;
  private final ByteSequence value;
  private final AtomicLong answered = new AtomicLong();
  private final AtomicLong failed = new AtomicLong();

  public PutLoad(String url, int valueBytes) {
    client = Client.builder().endpoints(url).build();
    puts = client.getKVClient();
    byte[] bytes = new byte[valueBytes];
    new Random(SEED).nextBytes(bytes);
    value = ByteSequence.from(bytes);
  }

  /**
   * Sends puts for the given time, waits for their responses, and returns the number that
   * succeeded.
   */
  public long run(double ratePerSecond, double seconds) throws InterruptedException {
    long before = answered.get();
    Semaphore permits = new Semaphore(IN_FLIGHT);
    long start = System.nanoTime();
    Schedule schedule = new Schedule(start, ratePerSecond);
    long planned = (long) (ratePerSecond * seconds);
    for (long k = 0; k < planned; k++) {
      long at = schedule.intendedNanos(k);
      long wait = at - System.nanoTime();
      while (wait > 0) {
        LockSupport.parkNanos(wait);
        wait = at - System.nanoTime();
      }
      acquire(permits, 1);
      put(k, permits);
    }
    acquire(permits, IN_FLIGHT);
    return answered.get() - before;
  }

  private static void acquire(Semaphore permits, int count) throws InterruptedException {
    if (!permits.tryAcquire(count, 30, TimeUnit.SECONDS)) {
      throw new IllegalStateException("etcd left puts unanswered for 30s");
    }
  }

  @SuppressWarnings(
      "FutureReturnValueIgnored") // The future is not needed, because its callback counts the put
  // as successful or failed.
  private void put(long k, Semaphore permits) {
    ByteSequence key =
        ByteSequence.from("/bench/key-%04d".formatted(k % KEYS), StandardCharsets.US_ASCII);
    puts.put(key, value)
        .whenComplete((response, failure) -> {
          (failure == null ? answered : failed).incrementAndGet();
          permits.release();
        });
  }

  /** Returns the number of puts that failed. */
  public long failed() {
    return failed.get();
  }

  @Override
  public void close() {
    puts.close();
    client.close();
  }
}
