package io.etcdprobe.lab.bench.fidelity;

import io.etcdprobe.lab.bench.fidelity.FidelityRound.Load;
import io.etcdprobe.lab.bench.parts.PutLoad;
import java.io.IOException;

/**
 * Sends puts to a member until this object is closed. The put rate is one per second higher than
 * the disk probe's write rate. At equal rates, etcd and the probe would always write in the same
 * order. One of them might then always wait for the other.
 */
final class Clients implements AutoCloseable {

  private final PutLoad puts;
  private final Thread thread;
  private volatile boolean ending;

  /** Sends puts for the warm-up period, then continues in a background thread. */
  Clients(String url, Load load) throws InterruptedException {
    puts = new PutLoad(url, load.valueBytes());
    puts.run(load.rate(), Math.max(1, load.warmupSeconds()));
    thread = Thread.ofPlatform().daemon().name("clients").start(() -> put(load.rate() + 1));
  }

  private void put(int rate) {
    try {
      while (!ending) {
        puts.run(rate, 1);
      }
    } catch (InterruptedException ended) {
      // The measurement is over, so the thread exits.
    }
  }

  /** Throws an exception if any put has failed. */
  void check() throws IOException {
    if (puts.failed() > 0) {
      throw new IOException("etcd failed " + puts.failed() + " puts");
    }
  }

  @Override
  public void close() {
    ending = true;
    try {
      thread.join();
    } catch (InterruptedException hurried) {
      Thread.currentThread().interrupt();
    }
    puts.close();
  }
}
