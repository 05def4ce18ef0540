package io.etcdprobe.lab.campaign;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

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
              Math.max(
                  pressure, 1e3 * (now.waitedMicros - old.waitedMicros) / (now.nanos - old.nanos));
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
    return new Sample(
        System.nanoTime(), Arrays.stream(cpu).sum(), cpu[COLUMNS - 1], (long) pressure("total"));
  }

  /** Returns the share of the last 10s in which a task waited for a CPU. */
  public static double recentPressure() throws IOException {
    return pressure("avg10") / 100;
  }

  /** Returns a field of the kernel's CPU pressure, or 0 if the kernel does not measure it. */
  private static double pressure(String field) throws IOException {
    String text = Files.exists(PRESSURE) ? Files.readString(PRESSURE) : "";
    Matcher value = Pattern.compile(field + "=([0-9.]+)").matcher(text);
    return value.find() ? Double.parseDouble(value.group(1)) : 0;
  }

  @Override
  public void close() {
    thread.interrupt();
  }
}
