package io.etcdprobe.watch.kubernetes;

import com.fasterxml.jackson.core.type.TypeReference;
import io.etcdprobe.core.common.installation.Installation;
import io.etcdprobe.core.common.installation.Shell;
import io.etcdprobe.core.watch.history.History;
import io.etcdprobe.core.watch.pod.PodReadings;
import io.etcdprobe.watch.discovery.LogSource;
import io.etcdprobe.watch.trace.Input;
import io.etcdprobe.watch.trace.Inputs;
import java.net.URI;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Answers a command's questions about a cluster in pods. The answers come from a {@link
 * PodCluster}, which describes each of them, and can be recorded and replayed.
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

  private @Nullable PodCluster workload;

  /** Creates an instance, and calls {@code find} unless the inputs are replayed. */
  public <E extends Exception> Pods(Inputs inputs, Inputs.Reader<PodCluster, E> find) throws E {
    this.inputs = inputs;
    inputs.<E>unlessReplayed(() -> workload = find.read());
  }

  /** Returns the workload itself, for what is not recorded. A replay has none. */
  public PodCluster workload() {
    return Objects.requireNonNull(workload, "a replay has no pods");
  }

  /** See {@link PodCluster#endpoints}. */
  public List<URI> endpoints() {
    return inputs.read(ENDPOINTS, () -> workload().endpoints());
  }

  /** See {@link PodCluster#readings}. */
  public PodReadings readings() {
    return inputs.read(READINGS, () -> workload().readings());
  }

  /** See {@link PodCluster#logs}. */
  public List<LogSource> logs() {
    return inputs.read(LOGS, () -> workload().logs());
  }

  /** See {@link PodCluster#sidecar}. */
  public PodCluster.@Nullable Sidecar sidecar() throws InterruptedException {
    return inputs.readOrNull(SIDECAR, () -> workload().sidecar());
  }

  /** See {@link PodCluster#history}. */
  public @Nullable History history() throws InterruptedException {
    return inputs.readOrNull(HISTORY, () -> workload().history());
  }

  /** See {@link PodCluster#installation}. */
  public Installation installation(Shell shell) {
    return inputs
        .read(INSTALLATION, () -> workload().installation(shell))
        .withPrograms(shell.has());
  }

  /** See {@link PodCluster#requireTunnels}. */
  public void requireTunnels() {
    if (workload != null) {
      workload.requireTunnels();
    }
  }

  /** Closes the tunnels. */
  public void close() {
    if (workload != null) {
      workload.close();
    }
  }
}
