package io.etcdprobe.watch.kubernetes;

import com.fasterxml.jackson.core.type.TypeReference;
import io.etcdprobe.core.common.installation.Installation;
import io.etcdprobe.core.common.installation.Shell;
import io.etcdprobe.core.incident.RemoteSidecars;
import io.etcdprobe.core.watch.history.History;
import io.etcdprobe.core.watch.pod.PodReadings;
import io.etcdprobe.watch.discovery.LogSource;
import io.etcdprobe.watch.trace.Input;
import io.etcdprobe.watch.trace.Inputs;
import java.net.URI;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Answers a command's questions about a cluster in pods. The answers come from a {@link Workload},
 * which describes each of them, and can be recorded and replayed.
 */
public final class Pods {

  private static final Input<List<URI>> ENDPOINTS =
      Input.of("endpoints of pods", new TypeReference<>() {});

  private static final Input<PodReadings> READINGS = Input.of("pods", PodReadings.class);

  private static final Input<List<LogSource>> LOGS =
      Input.of("logs of pods", new TypeReference<>() {});

  private static final Input<PodCluster.Sidecar> SIDECAR =
      Input.of("sidecar in pod", PodCluster.Sidecar.class);

  private static final Input<History> HISTORY = Input.of("history in pod", History.class);

  private static final Input<Installation> INSTALLATION =
      Input.of("installation of pods", Installation.class);

  private final Inputs inputs;

  private @Nullable Workload workload;

  private @Nullable History history;

  /** The warnings for which {@link #history} was read. */
  private List<?> readFor = List.of();

  /** Creates an instance, and calls {@code find} unless the inputs are replayed. */
  public <E extends Exception> Pods(Inputs inputs, Inputs.Reader<Workload, E> find) throws E {
    this.inputs = inputs;
    inputs.<E>unlessReplayed(() -> workload = find.read());
  }

  /** Returns the workload itself, for what is not recorded. A replay has none. */
  public Workload workload() {
    return Objects.requireNonNull(workload, "a replay has no pods");
  }

  /** Returns the cluster whose members can be polled. */
  public PodCluster members() {
    if (workload() instanceof PodCluster cluster) {
      return cluster;
    }
    throw new KubernetesException("the sidecars no longer respond. Run it again.");
  }

  /** See {@link Workload#askSidecars}. */
  public void askSidecars() throws InterruptedException {
    inputs.unlessReplayed(() -> workload().askSidecars());
  }

  /** See {@link Workload#endpoints}. */
  public List<URI> endpoints() {
    return inputs.read(ENDPOINTS, () -> workload().endpoints());
  }

  /** See {@link Workload#readings}. */
  public PodReadings readings() {
    return inputs.read(READINGS, () -> workload().readings());
  }

  /** See {@link Workload#logs}. */
  public List<LogSource> logs() {
    return inputs.read(LOGS, () -> workload().logs());
  }

  /** See {@link PodCluster#sidecar}. */
  public PodCluster.@Nullable Sidecar sidecar() throws InterruptedException {
    return inputs.readOrNull(SIDECAR, () -> members().sidecar());
  }

  /** Returns the histories of all sidecars as one, or null if there is none. */
  public @Nullable History history() throws InterruptedException {
    return history == null ? readHistory() : history;
  }

  private @Nullable History readHistory() throws InterruptedException {
    return inputs.readOrNull(HISTORY, () -> History.merge(workload().histories()).orElse(null));
  }

  /**
   * Returns the sidecars' warnings and the records behind them. A history can have megabytes, so it
   * is read only when the warnings have changed.
   */
  public RemoteSidecars sidecars(PodReadings readings, Instant now) {
    List<?> warnings =
        readings.warnings().stream()
            .map(each -> List.of(each.observer(), each.finding().member(), each.finding().cause()))
            .toList();
    if (!warnings.equals(readFor)) {
      try {
        history = warnings.isEmpty() ? null : readHistory();
        readFor = warnings;
      } catch (InterruptedException stopping) {
        // The warnings count without their records too.
        Thread.currentThread().interrupt();
      }
    }
    return new RemoteSidecars(
        Objects.requireNonNullElse(history, History.empty(now)), readings.warnings());
  }

  /** See {@link Workload#installation}. */
  public Installation installation(Shell shell) {
    return inputs
        .read(INSTALLATION, () -> workload().installation(shell))
        .withPrograms(shell.has());
  }

  /** See {@link PodCluster#requireTunnels}. */
  public void requireTunnels() {
    if (workload instanceof PodCluster cluster) {
      cluster.requireTunnels();
    }
  }

  /** Closes the tunnels. */
  public void close() {
    if (workload != null) {
      workload.close();
    }
  }
}
