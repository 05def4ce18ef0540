package io.etcdprobe.lab.campaign;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.concurrent.TimeUnit;

/** Records how much the machine itself disturbs a case. */
public final class MachineRecorder implements AutoCloseable {

  private static final int SLEEP_MILLIS = 50;
  private static final int SLEEPS_PER_SAMPLE = 20;
  private static final int WINDOW_SAMPLES = 5;
  private static final Path PRESSURE = Path.of("/proc/pressure/cpu");

  /** The columns of /proc/stat up to steal. The later ones are included in these. */
  private static final int COLUMNS = 8;

  private record Sample(long nanos, long ticks, long stolen, long waitedMicros) {}

  private final Thread thread = Thread.ofPlatform().daemon().unstarted(this::record);
  private volatile Observation.Machine worst = new Observation.Machine(0, 0, 0);

  /** Starts to record. */
  public MachineRecorder() {
    thread.start();
  }

  public Observation.Machine worst() {
    return worst;
  }

  private void record() {
    Deque<Sample> window = new ArrayDeque<>();
    try {
      while (true) {
        Sample now = sample();
        window.add(now);
        double steal = worst.steal();
        double pressure = worst.pressure();
        if (window.size() > WINDOW_SAMPLES) {
          Sample old = window.remove();
          steal = Math.max(steal, (double) (now.stolen - old.stolen) / (now.ticks - old.ticks));
          pressure =
              Math.max(pressure, 1e3 * (now.waitedMicros - old.waitedMicros) / (now.nanos - old.nanos));
        }
        for (int i = 0; i < SLEEPS_PER_SAMPLE; i++) {
          long due = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(SLEEP_MILLIS);
          Thread.sleep(SLEEP_MILLIS);
          double late = Math.max(worst.late(), (System.nanoTime() - due) / 1e9);
          worst = new Observation.Machine(steal, pressure, late);
        }
      }
    } catch (IOException | InterruptedException ended) {
      // The case is over, or is scored as if the machine were quiet.
    }
  }

  private static Sample sample() throws IOException {
    long[] cpu =
        Arrays.stream(Files.readAllLines(Path.of("/proc/stat")).getFirst().split(" +", -1))
            .skip(1)
            .limit(COLUMNS)
            .mapToLong(Long::parseLong)
            .toArray();
    String some = Files.exists(PRESSURE) ? Files.readAllLines(PRESSURE).getFirst() : "0";
    return new Sample(
        System.nanoTime(),
        Arrays.stream(cpu).sum(),
        cpu[COLUMNS - 1],
        Long.parseLong(some.substring(some.lastIndexOf('=') + 1)));
  }

  @Override
  public void close() {
    thread.interrupt();
  }
}
