package io.etcdprobe.cli.settings;

import io.etcdprobe.cli.common.UsageException;
import io.etcdprobe.cli.common.UsesEnvironment;
import io.etcdprobe.core.common.installation.Installation;
import io.etcdprobe.core.common.installation.Shell;
import io.etcdprobe.core.common.text.Argument.Trusted;
import io.etcdprobe.core.common.text.OneLine;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.incident.MemberLog;
import io.etcdprobe.core.watch.pod.PodReadings;
import io.etcdprobe.logs.local.LocalLog;
import io.etcdprobe.watch.discovery.LogSource;
import io.etcdprobe.watch.kubernetes.Kubectl;
import io.etcdprobe.watch.kubernetes.Pods;
import io.etcdprobe.watch.kubernetes.WorkloadFinder;
import io.etcdprobe.watch.trace.Inputs;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of the kubectl plugin, which select a cluster in pods instead of endpoints. */
public final class KubernetesOptions extends UsesEnvironment implements AutoCloseable {

  /** A command or a group of options that needs to know the plugin's options. */
  public interface User {

    /** Is called before the command line is parsed, and only in the plugin. */
    void use(KubernetesOptions kubernetes);
  }

  /** The option that only commands have for which {@link #sidecarsSuffice} is called. */
  public static final String NODES = "--nodes";

  private static final Pattern TARGET =
      Pattern.compile("(?:(?:sts|statefulsets?(?:\\.apps)?)/)?([a-z0-9][a-z0-9.-]*)");

  @Option(
      names = {"-n", "--namespace"},
      paramLabel = "NAME",
      description = "namespace of etcd's StatefulSet")
  private String namespace = "";

  @Option(names = "--context", paramLabel = "NAME", description = "context in the kubeconfig")
  private @Nullable String context;

  @Option(names = "--kubeconfig", paramLabel = "FILE", description = "path of the kubeconfig")
  private @Nullable String kubeconfig;

  @Option(
      names = NODES,
      paramLabel = "ADDRESS",
      split = ",",
      description = {
        "ask the sidecars on these nodes, without the API server",
        "This is for the control plane. If its API server is down, the nodes of the last run are"
            + " used."
      })
  private List<String> nodes = new ArrayList<>();

  private boolean sidecarsSuffice;
  private String target = "";
  private @Nullable Pods pods;

  /** Selects a StatefulSet, as {@code statefulset/NAME} or by its name alone. */
  public void select(String text) {
    target = text;
  }

  /** States that the command can work with only the sidecars' reports and histories. */
  public void sidecarsSuffice() {
    sidecarsSuffice = true;
  }

  /** Returns the selected cluster. The first call asks the API server. */
  public Pods pods() throws UsageException, InterruptedException {
    if (pods == null) {
      Matcher name = TARGET.matcher(target);
      if (!target.isEmpty() && !name.matches()) {
        throw new UsageException(
            "'" + target + "' is not a StatefulSet. Pass statefulset/NAME, or only -n NAMESPACE.");
      }
      List<String> program = new ArrayList<>(List.of("kubectl"));
      program.addAll(cluster());
      List<URI> pages = pages();
      WorkloadFinder finder =
          new WorkloadFinder(
              new Kubectl(program),
              KubernetesOptions::lastProcess,
              cache(),
              sidecarsSuffice,
              problem -> environment().err().println("etcd-probe: " + OneLine.of(problem)));
      pods =
          new Pods(
              environment().inputs(),
              () ->
                  pages.isEmpty()
                      ? finder.find(namespace, target.isEmpty() ? "" : name.group(1))
                      : WorkloadFinder.at(pages));
    }
    return pods;
  }

  private List<URI> pages() throws UsageException {
    if (nodes.isEmpty()) {
      return List.of();
    }
    if (!target.isEmpty() || !(namespace.isEmpty() || namespace.equals("kube-system"))) {
      throw new UsageException(NODES + " is for the control plane. Remove it, or the target.");
    }
    try {
      return Endpoints.parse(nodes.stream().map(KubernetesOptions::withPort).toList(), false);
    } catch (UsageException refused) {
      throw new UsageException(
          NODES + " needs distinct addresses, such as 10.0.0.1,10.0.0.2 or 10.0.0.1:9579.");
    }
  }

  private static String withPort(String address) {
    String bracketed =
        address.matches("[0-9a-fA-F]*(:[0-9a-fA-F]*){2,}") ? "[" + address + "]" : address;
    return bracketed.matches(".*:\\d+/?")
        ? bracketed
        : bracketed.replaceFirst("/?$", ":" + WorkloadFinder.SIDECAR_PORT);
  }

  /** Returns our directory in the user's cache, as in the XDG Base Directory Specification. */
  private @Nullable Path cache() {
    Map<String, String> variables = environment().variables();
    String chosen = variables.getOrDefault("XDG_CACHE_HOME", "");
    String home = variables.getOrDefault("HOME", "");
    return chosen.startsWith("/")
        ? Path.of(chosen, "etcd-probe")
        : home.startsWith("/") ? Path.of(home, ".cache", "etcd-probe") : null;
  }

  private static MemberLog lastProcess(LogSource log, Duration limit) throws InterruptedException {
    return new LocalLog(Inputs.LIVE, log, "", Map.of(), null, true)
        .readLastProcess(ZoneOffset.UTC, limit);
  }

  private List<String> cluster() {
    List<String> words = new ArrayList<>();
    Optional.ofNullable(kubeconfig).ifPresent(file -> words.addAll(List.of("--kubeconfig", file)));
    Optional.ofNullable(context).ifPresent(name -> words.addAll(List.of("--context", name)));
    return words;
  }

  /**
   * Returns the installation whose steps select the same cluster. Call {@link #pods} first.
   *
   * @param credentials the options for the user's own credentials
   */
  public Installation installation(List<String> credentials) {
    Pods selected = Objects.requireNonNull(pods);
    PodReadings found = selected.readings();
    Step cluster = Step.of("");
    if (kubeconfig != null) {
      cluster = cluster.words("--kubeconfig").value(new Trusted(kubeconfig));
    }
    if (context != null) {
      cluster = cluster.words("--context").value(new Trusted(context));
    }
    Step workload =
        found.statefulSet().isEmpty()
            ? Step.of("")
            : Step.of("")
                .words("-n")
                .value(new Trusted(found.namespace()))
                .value(new Trusted("sts/" + found.statefulSet()));
    return selected.installation(
        environment()
            .shell()
            .connected(credentials, Map.of())
            .throughKubectl(new Shell.Plugin(cluster.command(), workload.command())));
  }

  /** Throws if the tunnels have broken, which then explains why a command failed. */
  public void requireTunnels() {
    if (pods != null) {
      pods.requireTunnels();
    }
  }

  @Override
  public void close() {
    if (pods != null) {
      pods.close();
    }
  }
}
