package io.etcdprobe.cli.settings;

import io.etcdprobe.cli.common.UsageException;
import io.etcdprobe.cli.common.UsesEnvironment;
import io.etcdprobe.core.common.installation.Installation;
import io.etcdprobe.core.common.installation.Shell;
import io.etcdprobe.core.common.text.Argument.Trusted;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.explain.MemberLog;
import io.etcdprobe.core.watch.pod.PodReadings;
import io.etcdprobe.logs.local.LocalLog;
import io.etcdprobe.watch.discovery.LogSource;
import io.etcdprobe.watch.kubernetes.Kubectl;
import io.etcdprobe.watch.kubernetes.PodCluster;
import io.etcdprobe.watch.kubernetes.Pods;
import io.etcdprobe.watch.trace.Inputs;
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

  private String target = "";
  private @Nullable Pods pods;

  /** Selects a StatefulSet, as {@code statefulset/NAME} or by its name alone. */
  public void select(String text) {
    target = text;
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
      pods =
          new Pods(
              environment().inputs(),
              () ->
                  PodCluster.find(
                      new Kubectl(program),
                      namespace,
                      target.isEmpty() ? "" : name.group(1),
                      KubernetesOptions::lastProcess));
    }
    return pods;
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
