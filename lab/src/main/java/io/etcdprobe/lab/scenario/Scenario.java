package io.etcdprobe.lab.scenario;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.lab.cluster.Cluster;
import io.etcdprobe.lab.cluster.Layout;
import io.etcdprobe.lab.fault.Fault;
import io.etcdprobe.lab.fault.Step;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Describes a sequence of faults to inject into a cluster, and the findings that they are expected
 * to cause.
 *
 * @param name the scenario's name, which is also its file name without {@code .json}
 * @param description a one-sentence description
 * @param healthy true if no warning is expected
 * @param load the client load
 * @param seconds how long the cluster is monitored, in seconds
 * @param layout how the members' listen URLs and advertised URLs are configured
 * @param sidecar whether a sidecar next to m1 monitors the cluster instead of the {@code watch}
 *     command
 * @param probeDir whether the sidecar runs its disk probe, which measures the disk with test
 *     writes. The default is true.
 * @param databaseMib the initial size of the database, in MiB
 * @param etcd additional command-line arguments for each member
 * @param timeline the faults to inject
 * @param truth the expected findings
 */
public record Scenario(
    String name,
    String description,
    boolean healthy,
    Load load,
    int seconds,
    Layout layout,
    Boolean sidecar,
    Boolean probeDir,
    Integer databaseMib,
    List<String> etcd,
    List<Step> timeline,
    List<ExpectedFinding> truth) {

  /** A constant client load of put requests that cycle through a fixed set of keys. */
  public enum Load {
    /** No client requests. */
    @JsonProperty("none")
    NONE(0, 0),
    @JsonProperty("idle")
    IDLE(5, 256),
    @JsonProperty("busy")
    BUSY(200, 1024);

    public final int putsPerSecond;
    public final int valueBytes;

    Load(int putsPerSecond, int valueBytes) {
      this.putsPerSecond = putsPerSecond;
      this.valueBytes = valueBytes;
    }
  }

  public Scenario(
      String name,
      String description,
      boolean healthy,
      Load load,
      int seconds,
      @Nullable Layout layout,
      @Nullable Boolean sidecar,
      @Nullable Boolean probeDir,
      @Nullable Integer databaseMib,
      @Nullable List<String> etcd,
      @Nullable List<Step> timeline,
      @Nullable List<ExpectedFinding> truth) {
    this.name = name;
    this.description = description;
    this.healthy = healthy;
    this.load = load;
    this.seconds = seconds;
    this.layout = layout == null ? Layout.PLAIN : layout;
    this.sidecar = Boolean.TRUE.equals(sidecar);
    this.probeDir = !Boolean.FALSE.equals(probeDir);
    this.databaseMib = databaseMib == null ? 0 : databaseMib;
    this.etcd = etcd == null ? List.of() : List.copyOf(etcd);
    this.timeline = timeline == null ? List.of() : List.copyOf(timeline);
    this.truth = truth == null ? List.of() : List.copyOf(truth);
    if (this.databaseMib < 0) {
      throw new IllegalArgumentException("a database of " + databaseMib + " MiB");
    }
    boolean wrong =
        this.truth.stream()
            .anyMatch(
                expected -> !expected.may() && expected.severity().compareTo(Severity.INFO) > 0);
    if (healthy == wrong) {
      throw new IllegalArgumentException(
          healthy ? "healthy, but a warning must be found" : "not healthy, but no warning to find");
    }
    for (Step step : this.timeline) {
      if (this.layout.kubernetes() && needsProxies(step.fault())) {
        throw new IllegalArgumentException(step.fault() + " is not possible with Kubernetes");
      }
      requireWithin(step.at());
      requireWithin(step.until() == null ? step.at() : step.until());
    }
    this.truth.forEach(expected -> requireWithin(expected.to()));
  }

  /** Returns whether the scenario upgrades a member and therefore needs a second etcd build. */
  public boolean upgrades() {
    return timeline.stream().anyMatch(step -> step.fault() instanceof Fault.Upgrade);
  }

  /** Returns the configuration of the cluster that the scenario needs. */
  public Cluster.Plan plan() {
    return new Cluster.Plan(layout, databaseMib, etcd);
  }

  /**
   * Returns whether the scenario restores a backup. After a restore, API servers serve stale data.
   */
  public boolean restores() {
    return timeline.stream().anyMatch(step -> step.fault() instanceof Fault.Restore);
  }

  private static boolean needsProxies(Fault fault) {
    return fault instanceof Fault.LinkDelay
        || fault instanceof Fault.LinkLoss
        || fault instanceof Fault.Partition;
  }

  private void requireWithin(double at) {
    if (at > seconds) {
      throw new IllegalArgumentException(at + " s is after the end, " + seconds + " s");
    }
  }
}
