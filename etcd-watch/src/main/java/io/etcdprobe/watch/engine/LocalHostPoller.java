package io.etcdprobe.watch.engine;

import io.etcdprobe.core.attribution.host.LoadCulprits;
import io.etcdprobe.core.common.timing.ElectionTiming;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.member.ReadError;
import io.etcdprobe.core.member.ReadResult;
import io.etcdprobe.core.watch.sidecar.DiskProbeReport;
import io.etcdprobe.core.watch.sidecar.DiskSample;
import io.etcdprobe.core.watch.sidecar.HostReading;
import io.etcdprobe.core.watch.sidecar.MemberVolumes;
import io.etcdprobe.core.watch.sidecar.ProbeState;
import io.etcdprobe.fsync.ProbeException;
import io.etcdprobe.fsync.host.EtcdProcess.Directories;
import io.etcdprobe.fsync.host.HostStateReader;
import io.etcdprobe.fsync.host.TableReader;
import io.etcdprobe.fsync.host.facts.ProcFs;
import io.etcdprobe.fsync.host.noise.PauseWatch;
import io.etcdprobe.fsync.host.supervisor.MemoryReader;
import io.etcdprobe.fsync.host.usage.MemberUsers;
import io.etcdprobe.fsync.host.wait.StaticPodThrottling;
import io.etcdprobe.fsync.host.wait.WaitSampler;
import io.etcdprobe.fsync.probe.DiskProbe;
import io.etcdprobe.fsync.probe.DiskProbeOptions;
import io.etcdprobe.watch.discovery.LocalVolumes;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Reads the state of this machine once per second. It uses a dedicated thread, so that a hanging
 * file system blocks no other thread. The disk probe starts as soon as its directory exists.
 */
final class LocalHostPoller implements AutoCloseable {

  private static final long POLL_MILLIS = 1000;

  private static final long STALE_NANOS = 5_000_000_000L;
  private static final long RETRY_NANOS = 5_000_000_000L;
  private static final long JOIN_MILLIS = 300;

  private final @Nullable Path directory;
  private final LocalVolumes volumes;
  private final @Nullable DiskProbeOptions wanted;
  private final Consumer<DiskSample> samples;
  private final Runnable stalled;
  private final PauseWatch pauses;
  private final WaitSampler waits;
  private final StaticPodThrottling throttling = new StaticPodThrottling();
  private final TableReader tables = new TableReader(ProcFs.SYSTEM);
  private final MemberUsers users = new MemberUsers();
  private final Thread thread = Thread.ofPlatform().daemon().name("host").unstarted(this::run);
  private @Nullable HostStateReader reader;
  private @Nullable Path readerPlace;
  private @Nullable MemoryReader memory;
  private volatile boolean everRead;
  private volatile ReadResult<HostReading> host;
  private volatile String reason = "it has not started yet";
  private volatile boolean refused;
  private volatile @Nullable DiskProbe probe;
  private volatile @Nullable ElectionTiming timing;
  private volatile boolean paused;
  private volatile boolean quiet;
  private volatile boolean closed;

  /** Creates a poller that has not started yet. See {@link LocalHost#use} for the arguments. */
  LocalHostPoller(
      LocalHost.Target target,
      Consumer<DiskSample> samples,
      Runnable stalled,
      PauseWatch pauses,
      WaitSampler waits) {
    this.directory = target.directory();
    this.volumes = new LocalVolumes(target.endpoint(), directory, target.data());
    volumes.whenFound(etcd -> {
      waits.follow(etcd.waits());
      memory = etcd.memory();
    });
    this.wanted = target.diskProbe();
    this.samples = samples;
    this.stalled = stalled;
    this.pauses = pauses;
    this.waits = waits;
    long now = System.nanoTime();
    this.host = ReadResult.failed(now, now, trouble("etcd's volume has not been read yet"));
  }

  /** Starts the polling thread, unless it has been started before. */
  void start() {
    if (thread.getState() == Thread.State.NEW) {
      thread.start();
    }
  }

  private void run() {
    long due = System.nanoTime();
    try {
      while (!closed) {
        stopProbeIfRejected();
        if (probe == null && !paused && wanted != null && System.nanoTime() - due >= 0) {
          due = System.nanoTime() + RETRY_NANOS;
          tryProbe(wanted);
        }
        ReadResult<HostReading> read = look();
        host = read;
        readProcessUsage(read);
        if (!waits.follows()) {
          long now = System.nanoTime();
          waits.take(quiet ? null : throttling.read(now).orElse(null), now);
        }
        TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
        if (quiet) {
          TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
        }
      }
    } catch (InterruptedException ended) {
      // The interrupt means that this poller is being closed.
    }
  }

  /**
   * Reads the resource usage of other processes. Errors are ignored, so that the polling of this
   * machine continues.
   */
  private void readProcessUsage(ReadResult<HostReading> read) {
    HostReading machine = read.answer();
    if (machine != null) {
      try {
        users.look(machine, read.endNanos());
        everRead = true;
      } catch (RuntimeException unreadable) {
        // The error is ignored. Findings then cannot name the processes that used the machine's
        // resources.
      }
    }
  }

  private void tryProbe(DiskProbeOptions options) {
    try {
      DiskProbe started =
          DiskProbe.start(options, sample -> took(sample, options.timing()), pauses);
      ElectionTiming known = timing;
      if (known != null) {
        started.follow(known);
      }
      probe = started;
      if (closed) {
        started.close();
      }
    } catch (ProbeException failed) {
      refused(failed);
    }
  }

  private void took(DiskSample sample, ElectionTiming configured) {
    samples.accept(sample);
    ElectionTiming known = timing;
    if (sample.serviceNanos() >= (known == null ? configured : known).heartbeatNanos()) {
      stalled.run();
    }
  }

  /**
   * Stops the running disk probe if its directory turns out to be unusable. The probe normally
   * checks the directory at startup. If the volume hangs then, the result of the check arrives
   * later.
   */
  private void stopProbeIfRejected() {
    DiskProbe running = probe;
    ProbeException late = running == null ? null : running.refusal();
    if (running != null && late != null) {
      refused(late);
      probe = null;
      running.close();
    }
  }

  private void refused(ProbeException failed) {
    reason = String.valueOf(failed.getMessage());
    refused = true;
  }

  /** Reads the machine once, and may block. Call this only on a poller that was not started. */
  ReadResult<HostReading> look() {
    long start = System.nanoTime();
    try {
      MemberVolumes found = volumes.read();
      Directories own = volumes.directories();
      Path place = directory != null || own == null ? directory : own.wal();
      if (place == null) {
        return ReadResult.failed(start, start, trouble("etcd's volume is not visible"));
      }
      if (reader == null || !place.equals(readerPlace)) {
        reader = new HostStateReader(place);
        readerPlace = place;
      }
      HostReading reading =
          reader
              .read()
              .with(found)
              .withMemory(memory == null ? null : memory.read())
              .withTables(tables.read(start));
      return ReadResult.answered(start, System.nanoTime(), reading);
    } catch (IOException | RuntimeException failed) {
      return ReadResult.failed(
          start, System.nanoTime(), trouble(String.valueOf(failed.getMessage())));
    }
  }

  private static ReadError trouble(String message) {
    return new ReadError(ReadError.Kind.OTHER, message);
  }

  /**
   * Returns this machine's latest statistics on CPU, volumes and Linux pressure stall information
   * (PSI). It does not block.
   */
  ReadResult<HostReading> host() {
    ReadResult<HostReading> last = host;
    long now = System.nanoTime();
    return now - last.endNanos() > STALE_NANOS
        ? ReadResult.failed(last.endNanos(), now, trouble("the volume is not responding"))
        : last;
  }

  /**
   * Searches for the processes that used the most resources during the member's problems. Call this
   * method from one thread only.
   */
  LoadCulprits culprits(WatchReport report, String member) {
    return everRead ? users.search(report, member, System.nanoTime()) : LoadCulprits.NONE;
  }

  /**
   * Tells the disk probe which heartbeat interval and election timeout the local member actually
   * uses.
   */
  void follow(ElectionTiming known) {
    timing = known;
    DiskProbe running = probe;
    if (running != null) {
      running.follow(known);
    }
  }

  /**
   * Pauses or resumes the disk probe. It pauses while etcd is stopped, because its files would
   * prevent an unmount or a restore.
   */
  void pauseProbe(boolean pause) {
    paused = pause;
    DiskProbe running = probe;
    if (running != null) {
      running.pause(pause);
    }
  }

  /** Returns how long the disk probe's current write has taken so far, in nanoseconds, or 0. */
  long probeWaitingNanos() {
    DiskProbe running = probe;
    return running == null ? 0 : running.waitingNanos();
  }

  /** Returns the disk probe's report without blocking. */
  DiskProbeReport probe() {
    DiskProbe running = probe;
    if (running != null) {
      return running.report();
    }
    return wanted == null
        ? DiskProbeReport.off()
        : DiskProbeReport.withoutSamples(
            paused ? ProbeState.PAUSED : refused ? ProbeState.FAILED : ProbeState.STARTING,
            paused ? DiskProbe.PAUSE_REASON : reason,
            wanted.directory().toString(),
            wanted.interval().toNanos());
  }

  /**
   * Stops the probe, which removes its files. Waits at most two seconds, even if the disk hangs.
   */
  @Override
  public void close() {
    closed = true;
    DiskProbe running = probe;
    if (running != null) {
      running.close();
    }
    thread.interrupt();
    try {
      thread.join(JOIN_MILLIS);
    } catch (InterruptedException hurried) {
      Thread.currentThread().interrupt();
    }
  }

  /** Sets whether nothing is unusual, so that the machine is read half as often. */
  void ease(boolean nothingUnusual) {
    quiet = nothingUnusual;
  }
}
