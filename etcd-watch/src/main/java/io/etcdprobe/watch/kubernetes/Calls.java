package io.etcdprobe.watch.kubernetes;

import java.time.Duration;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionService;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;

/**
 * Runs calls in parallel, so that a node that does not respond delays a command only once, and only
 * briefly. Any thread may use this class.
 */
final class Calls implements AutoCloseable {

  /**
   * How much longer than the fastest node the others may take. It is not a plain timeout, because a
   * slow link or a slow login delays all calls alike.
   */
  static final Duration GRACE = Duration.ofSeconds(2);

  /** A call without a result. */
  interface Task {
    void run() throws InterruptedException;
  }

  private final Duration grace;
  private final ExecutorService threads =
      Executors.newCachedThreadPool(Thread.ofPlatform().daemon().name("pods").factory());
  private final Set<String> silent = new ConcurrentSkipListSet<>();
  private final Map<String, Future<Boolean>> latest = new ConcurrentHashMap<>();

  Calls(Duration grace) {
    this.grace = grace;
  }

  <T> Future<T> start(Callable<T> call) {
    return threads.submit(call);
  }

  /** Runs a task with pauses in between, until {@link #close}. */
  void repeat(Duration pause, Task task) {
    threads.execute(() -> {
      try {
        while (true) {
          Thread.sleep(pause);
          task.run();
        }
      } catch (InterruptedException | RejectedExecutionException closed) {
        // The command is over.
      }
    });
  }

  /** Waits for a call, and throws what it threw. */
  static <T> T await(Future<T> call) throws InterruptedException {
    try {
      return call.get();
    } catch (ExecutionException failed) {
      if (failed.getCause() instanceof InterruptedException closed) {
        throw closed;
      }
      throw failed.getCause() instanceof RuntimeException unchecked
          ? unchecked
          : new IllegalStateException(failed.getCause());
    }
  }

  /**
   * Starts one call for each node. It waits until one has responded, and then briefly for the
   * others. It does not wait for those that were silent before, whose calls go on in the
   * background.
   *
   * @param calls the calls by any name. Each returns whether its node responded
   */
  void toNodes(Map<String, Callable<Boolean>> calls) throws InterruptedException {
    CompletionService<Boolean> finished = new ExecutorCompletionService<>(threads);
    IdentityHashMap<Future<Boolean>, String> awaited = new IdentityHashMap<>();
    calls.forEach((name, call) -> {
      Future<Boolean> earlier = latest.get(name);
      if (!silent.contains(name)) {
        Future<Boolean> started = finished.submit(() -> record(name, call));
        awaited.put(started, name);
        latest.put(name, started);
      } else if (earlier == null || earlier.isDone()) {
        latest.put(name, start(() -> record(name, call)));
      }
    });
    boolean responded = false;
    while (!awaited.isEmpty() && !responded) {
      Future<Boolean> done = finished.take();
      awaited.remove(done);
      responded = await(done);
    }
    long deadline = System.nanoTime() + grace.toNanos();
    while (!awaited.isEmpty()) {
      Future<Boolean> done = finished.poll(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
      if (done == null) {
        silent.addAll(awaited.values());
        return;
      }
      awaited.remove(done);
      await(done);
    }
  }

  private boolean record(String name, Callable<Boolean> call) throws Exception {
    boolean responded = call.call();
    if (responded) {
      silent.remove(name);
    } else {
      silent.add(name);
    }
    return responded;
  }

  /** Returns the sorted names whose last call failed or is late. */
  List<String> silent() {
    return List.copyOf(silent);
  }

  @Override
  public void close() {
    threads.shutdownNow();
  }
}
