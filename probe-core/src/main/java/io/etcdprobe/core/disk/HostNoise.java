package io.etcdprobe.core.disk;

import static com.fasterxml.jackson.annotation.JsonProperty.Access.READ_ONLY;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import io.etcdprobe.core.common.latency.LatencyProfile;
import io.etcdprobe.core.common.latency.LatencyText;
import io.etcdprobe.core.common.latency.ValueText;
import io.etcdprobe.core.common.storage.TargetWarning;
import io.etcdprobe.core.common.text.HostCommand;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.common.timing.CpuSteal;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Other activity during the measurement: in this process, on the host and on the device. The
 * warm-up is not included. Null means that the system does not report the value.
 *
 * @param name the host name
 * @param kernel the kernel release
 * @param cpus the number of CPUs that this process may use
 * @param hiccups how late a sleeping thread woke up. These delays show pauses that would have
 *     affected any thread of this process
 * @param gcCount the number of garbage collections in this process
 * @param gcNanos the time spent in garbage collection, in nanoseconds (the JVM counts whole
 *     milliseconds)
 * @param runDelayNanos how long the measuring thread waited for a CPU, in nanoseconds (schedstat)
 * @param stealRatio the fraction of CPU time that the hypervisor gave to other guests, 0 to 1
 * @param pressure the stall totals from /proc/pressure
 * @param device the I/O statistics of the device
 * @param otherWriters other processes known to have written to the same disk, largest writer first
 * @param outliers how many of the slowest operations coincide with a pause or CPU steal
 */
@JsonPropertyOrder("writtenPerDurableByte")
public record HostNoise(
    @Nullable String name,
    String kernel,
    int cpus,
    LatencyProfile hiccups,
    long gcCount,
    long gcNanos,
    @Nullable Long runDelayNanos,
    @Nullable Double stealRatio,
    @Nullable Pressure pressure,
    @Nullable DeviceActivity device,
    List<OtherWriter> otherWriters,
    Outliers outliers) {

  /** The step that ends CPU steal. */
  public static final Step AGAINST_STEAL =
      Step.of("Move this VM to a host that is not overcommitted, or give it dedicated CPUs.");

  /** Copies the list. */
  public HostNoise {
    otherWriters = List.copyOf(otherWriters);
  }

  /** Returns whether CPU steal is known to be 10% or more. */
  public boolean highSteal() {
    return stealRatio != null && stealRatio >= CpuSteal.HIGH;
  }

  /**
   * Returns the warning for a run whose writes waited for a CPU. A thread that is ready to run also
   * waits while the hypervisor has taken its CPU, and no process of this machine shows that.
   *
   * @param waitedNanos the total time that the writing thread waited
   */
  public TargetWarning cpuContention(long waitedNanos) {
    String text =
        "the writing thread waited " + LatencyText.of(waitedNanos) + " in total for a CPU";
    return stealRatio != null && highSteal()
        ? new TargetWarning(
            TargetWarning.CPU_CONTENTION,
            text + ", and CPU steal was " + ValueText.percent(stealRatio),
            false,
            AGAINST_STEAL)
        : new TargetWarning(
            TargetWarning.CPU_CONTENTION,
            text,
            false,
            Step.run("Find what keeps the CPUs busy", HostCommand.CPU_USERS));
  }

  /**
   * Returns how many bytes the device wrote for each byte that etcd-probe made durable. The extra
   * bytes are the journal, metadata and copies. Returns null if the device statistics were not
   * read, or if other processes wrote more than half of the bytes.
   */
  @JsonProperty(access = READ_ONLY)
  public @Nullable Double writtenPerDurableByte() {
    if (device == null) {
      return null;
    }
    long durable = device.writtenBytes() - device.othersWrittenBytes();
    long others = otherWriters.stream().mapToLong(OtherWriter::bytes).sum();
    return durable <= 0 || 2 * others > device.writtenBytes()
        ? null
        : (Double) ((double) device.writtenBytes() / durable);
  }

  /**
   * Pressure stall information (PSI), which is the fraction of the time in which some or all tasks
   * waited, 0 to 1.
   *
   * @param cpuSomeRatio the fraction of the time in which at least one task waited for a CPU, 0 to
   *     1
   * @param ioSomeRatio the fraction of the time in which at least one task waited for I/O, 0 to 1.
   *     This includes etcd-probe's own fdatasync calls
   * @param ioFullRatio the fraction of the time in which all non-idle tasks waited for I/O, 0 to 1
   * @param memorySomeRatio the fraction of the time in which at least one task waited for memory, 0
   *     to 1
   * @param memoryFullRatio the fraction of the time in which all non-idle tasks waited for memory,
   *     0 to 1
   */
  public record Pressure(
      double cpuSomeRatio,
      double ioSomeRatio,
      double ioFullRatio,
      double memorySomeRatio,
      double memoryFullRatio) {}

  /**
   * The I/O statistics of the device during the measurement (/sys/block/DEV/stat), for all
   * processes.
   *
   * @param name the kernel name of the device
   * @param writes the number of completed writes
   * @param writtenBytes the number of bytes written
   * @param writeNanos the total time of all writes, in nanoseconds
   * @param reads the number of completed reads
   * @param flushes the number of completed cache flushes; null before kernel 5.5
   * @param flushNanos the total time of all flushes, in nanoseconds
   * @param busyRatio the fraction of the time with I/O in progress, 0 to 1
   * @param othersWrittenBytes the estimated bytes written in addition to etcd-probe's own data,
   *     including metadata and journal
   */
  public record DeviceActivity(
      String name,
      long writes,
      long writtenBytes,
      long writeNanos,
      long reads,
      @Nullable Long flushes,
      @Nullable Long flushNanos,
      double busyRatio,
      long othersWrittenBytes) {}

  /**
   * Another process that wrote to the same disk during the measurement.
   *
   * @param pid the process ID
   * @param command the process name
   * @param bytes the bytes written to the disk that could be attributed to the process
   * @param stalls the number of stalls during which the process wrote. Only the 256 longest stalls
   *     are checked
   */
  public record OtherWriter(int pid, String command, long bytes, long stalls) {}

  /**
   * How many of the slowest operations coincide with a pause of the process or the host.
   *
   * @param thresholdNanos the latency at which an operation counts as an outlier, in nanoseconds
   * @param examined the number of outliers examined
   * @param withProbe the number of outliers during a garbage collection in etcd-probe
   * @param withHost the number of outliers during a pause of the whole process or during CPU steal
   */
  public record Outliers(long thresholdNanos, long examined, long withProbe, long withHost) {}
}
