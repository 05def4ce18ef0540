package io.etcdprobe.cli.common;

import io.etcdprobe.fsync.posix.Posix;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntConsumer;

/**
 * Handles SIGINT, SIGTERM and SIGHUP. The first signal asks the command to stop, so that it still
 * reports what it measured. The second one cleans up and ends the process at once, with the status
 * that a shell expects (128 + signal).
 *
 * <p>{@code sun.misc.Signal} is the only way to receive a signal in Java. It is called by
 * reflection, because its use gives a compiler warning that cannot be suppressed.
 */
public final class StopSignals {

  private static final Map<String, Integer> NUMBERS = Map.of("INT", 2, "TERM", 15, "HUP", 1);

  /** How long cleaning up may take. A disk that hangs does not keep the process. */
  private static final Duration PATIENCE = Duration.ofSeconds(7);

  /** Whether a SIGHUP came before anybody could handle it. */
  private static final AtomicBoolean EARLY = new AtomicBoolean();

  private final Runnable stop;
  private final IntConsumer end;
  private final AtomicInteger signals = new AtomicInteger();

  private StopSignals(Runnable stop, IntConsumer end) {
    this.stop = stop;
    this.end = end;
  }

  /**
   * Handles signals from now on.
   *
   * @param stop called at the first signal; must not block
   * @param cleanUp called at the second, just before the process ends; the process does not wait
   *     for it for more than seven seconds
   */
  public static void handle(Runnable stop, Runnable cleanUp) {
    StopSignals signals = new StopSignals(stop, number -> end(cleanUp, 128 + number));
    NUMBERS.keySet().forEach(signals::listen);
  }

  /**
   * Keeps SIGHUP from ending a service that is still starting. {@link #handleService} then reloads.
   */
  public static void handleStart() {
    try {
      // The launcher ignores SIGHUP. No reload is lost, as the configuration has not been read yet.
      Posix.catchHangup();
    } catch (LinkageError noNativeAccess) {
      // The command reports this at its first system call.
    }
    listen("HUP", () -> EARLY.set(true));
  }

  /**
   * Handles signals as a service does: SIGHUP means that the configuration must be read again.
   *
   * @param stop called at the first SIGINT or SIGTERM; must not block
   * @param reload called at each SIGHUP; must not block
   * @param cleanUp called at the second SIGINT or SIGTERM, just before the process ends; the same
   *     holds for it
   */
  public static void handleService(Runnable stop, Runnable reload, Runnable cleanUp) {
    StopSignals signals = new StopSignals(stop, number -> end(cleanUp, 128 + number));
    signals.listen("INT");
    signals.listen("TERM");
    listen("HUP", reload);
    if (EARLY.getAndSet(false)) {
      reload.run();
    }
  }

  /**
   * Handles SIGINT alone; the other signals end the process as usual.
   *
   * @param stop called at the first; must not block
   * @param cleanUp called at the second, just before the process ends; the same holds for it
   * @param status exit status at the second
   */
  public static void handleInterrupt(Runnable stop, Runnable cleanUp, int status) {
    new StopSignals(stop, number -> end(cleanUp, status)).listen("INT");
  }

  /** Cleans up and ends the process, even if the cleaning hangs. */
  public static void end(Runnable cleanUp, int status) {
    Thread cleaner = Thread.ofPlatform().daemon().name("clean-up").start(cleanUp);
    try {
      cleaner.join(PATIENCE);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
    Runtime.getRuntime().halt(status);
  }

  private void listen(String name) {
    int number = NUMBERS.getOrDefault(name, 0);
    listen(name, () -> received(number));
  }

  private static void listen(String name, Runnable received) {
    try {
      Class<?> signal = Class.forName("sun.misc.Signal");
      Class<?> handler = Class.forName("sun.misc.SignalHandler");
      Object ours =
          Proxy.newProxyInstance(
              StopSignals.class.getClassLoader(),
              new Class<?>[] {handler},
              (proxy, method, arguments) -> {
                if (method.getName().equals("handle")) {
                  received.run();
                  return null;
                }
                return switch (method.getName()) {
                  case "hashCode" -> System.identityHashCode(proxy);
                  case "equals" -> false;
                  default -> "StopSignals";
                };
              });
      signal
          .getMethod("handle", signal, handler)
          .invoke(null, signal.getConstructor(String.class).newInstance(name), ours);
    } catch (InvocationTargetException notOurs) {
      // The parent process ignores the signal (nohup) or the JVM uses it (-Xrs). It stays so.
    } catch (ReflectiveOperationException missing) {
      throw new IllegalStateException("this Java has no sun.misc.Signal", missing);
    }
  }

  private void received(int number) {
    switch (signals.incrementAndGet()) {
      case 1 -> stop.run();
      case 2 -> end.accept(number);
      default -> {}
    }
  }
}
