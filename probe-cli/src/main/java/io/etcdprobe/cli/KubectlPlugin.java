package io.etcdprobe.cli;

import io.etcdprobe.cli.canstop.CanStopCommand;
import io.etcdprobe.cli.check.CheckCommand;
import io.etcdprobe.cli.common.CommandHelp;
import io.etcdprobe.cli.defrag.DefragCommand;
import io.etcdprobe.cli.explain.ExplainCommand;
import io.etcdprobe.cli.risk.RiskCommand;
import io.etcdprobe.cli.settings.KubernetesOptions;
import io.etcdprobe.cli.top.TopCommand;
import io.etcdprobe.cli.watch.WatchCommand;
import io.etcdprobe.watch.kubernetes.KubernetesException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/**
 * The program under its second name, {@code kubectl etcd-probe}. It has the commands that need no
 * access to a node, and they take a StatefulSet instead of endpoints.
 */
@Command(
    name = "kubectl etcd-probe",
    description = {"Find out what endangers an etcd that runs in pods. Installs nothing."},
    exitCodeList = {"0:OK", "1:WARNING", "2:CRITICAL", "3:UNKNOWN: no result, or a usage error"})
@CommandHelp(
    page = "docs/reference/kubectl.md",
    examples = {
      "kubectl etcd-probe check # the control plane",
      "kubectl etcd-probe check -n milvus statefulset/etcd # an application",
      "kubectl etcd-probe can-stop -n milvus etcd-1"
    })
final class KubectlPlugin {

  /** The first argument, which {@code bin/kubectl-etcd_probe} adds. */
  static final String WORD = "kubectl";

  static final List<Class<?>> COMMANDS =
      List.of(
          CheckCommand.class,
          RiskCommand.class,
          WatchCommand.class,
          TopCommand.class,
          ExplainCommand.class,
          CanStopCommand.class,
          DefragCommand.class);

  /** The options that select something other than pods, or that need a member's node. */
  private static final Pattern ELSEWHERE =
      Pattern.compile(
          "--(endpoints|metrics-endpoints|no-discover|config|sidecar|local|history|replay|protect.*"
              + "|prometheus|select|token-file|header)");

  private static final Set<String> OF_EXPLAIN =
      Set.of(
          "--since",
          "--to",
          "--timezone",
          "--output",
          "--format",
          "--verbose",
          "--no-color",
          "--heartbeat-interval",
          "--election-timeout");

  private final KubernetesOptions options;
  private @Nullable PositionalParamSpec member;

  KubectlPlugin(KubernetesOptions options) {
    this.options = options;
  }

  /** Replaces a command's ways to select a cluster with the plugin's. */
  void adapt(CommandSpec command) {
    boolean explain = command.name().equals("explain");
    for (OptionSpec option : List.copyOf(command.options())) {
      String name = option.longestName();
      if (explain ? !OF_EXPLAIN.contains(name) : ELSEWHERE.matcher(name).matches()) {
        command.remove(option);
      }
    }
    boolean canStop = command.name().equals("can-stop");
    for (PositionalParamSpec operand : List.copyOf(command.positionalParameters())) {
      member = canStop ? operand : member;
      command.remove(operand);
    }
    command.addPositional(
        PositionalParamSpec.builder()
            .paramLabel(canStop ? "[TARGET] MEMBER" : "TARGET")
            .hideParamSyntax(canStop)
            .index(canStop ? "0..1" : "0")
            .arity("0..1")
            .type(List.class)
            .auxiliaryTypes(String.class)
            .description(
                canStop
                    ? "statefulset/NAME, and the member's name"
                    : "statefulset/NAME (default: the only one in -n, or else the control plane)")
            .build());
    command.addMixin("kubernetes", CommandSpec.forAnnotatedObject(options));
    if (explain || Set.of("check", "risk").contains(command.name())) {
      options.sidecarsSuffice();
    } else {
      command.remove(command.findOption(KubernetesOptions.NODES));
    }
    introduce(command);
  }

  private void introduce(CommandSpec command) {
    if (command.userObject() instanceof KubernetesOptions.User user) {
      user.use(options);
    }
    command.mixins().values().forEach(this::introduce);
  }

  /** Returns the failure of the tunnels if they have broken, and otherwise the given failure. */
  Exception cause(Exception failed) {
    try {
      options.requireTunnels();
      return failed;
    } catch (KubernetesException broken) {
      return broken;
    }
  }

  /** Hands the operands of a parsed command to the options and to the command. */
  void select(CommandSpec command) {
    List<String> operands =
        new ArrayList<>(command.positionalParameters().getFirst().stringValues());
    if (command.name().equals("can-stop")
        && !operands.isEmpty()
        && (operands.size() > 1 || !operands.getLast().matches("(sts|statefulset[^/]*)/.*"))) {
      Objects.requireNonNull(member).setValue(operands.removeLast().replaceFirst("^pods?/", ""));
    }
    operands.forEach(options::select);
  }
}
