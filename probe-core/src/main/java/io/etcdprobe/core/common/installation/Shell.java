package io.etcdprobe.core.common.installation;

import io.etcdprobe.core.common.text.Step;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The shell in which the user will paste the steps.
 *
 * @param user who ran etcd-probe
 * @param has whether this machine has a program
 * @param program how to call etcd-probe on this machine
 * @param runbook the path of the runbook on this machine
 * @param options the connection options that the user gave, which the next command needs too
 * @param etcdctl the variables with which etcdctl connects as etcd-probe did, such as {@code
 *     ETCDCTL_CACERT}
 * @param enter the words with which the user reaches the container that etcd-probe runs in, if that
 *     is in a StatefulSet's pod
 * @param plugin how the user of the kubectl plugin selected the cluster
 * @param controlPlane the nodes, if the reader reaches them only through kubectl; otherwise null
 */
public record Shell(
    User user,
    Predicate<String> has,
    String program,
    String runbook,
    List<String> options,
    Map<String, String> etcdctl,
    List<String> enter,
    Plugin plugin,
    @Nullable ControlPlane controlPlane) {

  /**
   * The arguments that select a cluster in pods.
   *
   * @param context kubectl's own options, {@code --context} and {@code --kubeconfig}
   * @param workload the namespace and the StatefulSet; empty for the control plane's etcd
   */
  public record Plugin(List<String> context, List<String> workload) {
    /** No arguments. */
    public static final Plugin NONE = new Plugin(List.of(), List.of());

    public Plugin {
      context = List.copyOf(context);
      workload = List.copyOf(workload);
    }
  }

  /** Who ran etcd-probe. */
  public enum User {
    /** Root, without sudo. The machine may not even have sudo. */
    ROOT,
    /** A user who ran it with sudo. */
    SUDO,
    /** A user without privileges. */
    ORDINARY,
    /** A user of the kubectl plugin, who is not on a member's node. */
    KUBECTL,
    /** A service, whose steps are read later and on another machine. */
    SERVICE
  }

  /** The placeholder for the runbook's path in a step's text. It is also the default path. */
  public static final String RUNBOOK = "docs/runbook.md";

  /** How steps call this program before they are adapted. */
  public static final String PROGRAM = "etcd-probe";

  /** A shell about which nothing is known, so that steps stay as they are. */
  public static final Shell UNKNOWN =
      new Shell(User.SERVICE, _ -> true, PROGRAM, RUNBOOK, List.of(), Map.of());

  public Shell {
    options = List.copyOf(options);
    etcdctl = Map.copyOf(etcdctl);
    enter = List.copyOf(enter);
  }

  /** Creates a shell on the machine where etcd-probe runs. */
  public Shell(
      User user,
      Predicate<String> has,
      String program,
      String runbook,
      List<String> options,
      Map<String, String> etcdctl) {
    this(user, has, program, runbook, options, etcdctl, List.of(), Plugin.NONE, null);
  }

  /** Returns a copy that knows how etcd-probe connected. */
  public Shell connected(List<String> given, Map<String, String> variables) {
    return new Shell(user, has, program, runbook, given, variables, enter, plugin, controlPlane);
  }

  /** Returns a copy with another test for installed programs. */
  public Shell withPrograms(Predicate<String> installed) {
    return new Shell(
        user, installed, program, runbook, options, etcdctl, enter, plugin, controlPlane);
  }

  /** Returns the shell of a user of the kubectl plugin. */
  public Shell throughKubectl(Plugin selected) {
    return new Shell(
        User.KUBECTL, has, program, runbook, options, etcdctl, List.of(), selected, null);
  }

  /** Returns a copy with another {@link #controlPlane}. */
  public Shell withControlPlane(@Nullable ControlPlane nodes) {
    return new Shell(user, has, program, runbook, options, etcdctl, enter, plugin, nodes);
  }

  /** Returns whether the reader has kubectl, and is not on a member's node. */
  boolean remote() {
    return user == User.KUBECTL || controlPlane != null;
  }

  /** Returns whether the user reads the steps on the machine where etcd-probe ran. */
  boolean present() {
    return user != User.SERVICE && user != User.KUBECTL;
  }

  /** Returns whether etcd-probe saw all that root can see, in front of the user. */
  boolean privileged() {
    return user == User.ROOT || user == User.SUDO;
  }

  /** Returns a step as it runs in this shell. Returns empty if nothing useful is left of it. */
  Optional<Step> fit(Step step) {
    Step linked = fillRunbook(step);
    boolean here = step.node() == null;
    List<Call> calls = Call.parse(step.command());
    if (here && !calls.stream().allMatch(this::canRun)) {
      return linked.withoutProgram();
    }
    boolean sudo = user != User.ROOT && (!here || has.test(Call.SUDO));
    return Optional.of(
        linked.withCommand(
            Call.join(
                calls.stream()
                    .map(call -> here && call.isProbe() ? asUserRanIt(call) : call)
                    .map(call -> call.withSudo(call.sudo() && sudo))
                    .toList())));
  }

  private boolean canRun(Call call) {
    return call.isProbe()
        || call.isFlags()
        || call.program().equals(program)
        || enter.contains(call.program())
        || has.test(call.program());
  }

  /** Returns a call of etcd-probe with the user's path and connection options. */
  private Call asUserRanIt(Call call) {
    boolean takesOptions =
        !options.isEmpty()
            && call.subcommand().filter(Call.Subcommand::connects).isPresent()
            && !call.has("--replay");
    // Only discovery needs root, and the options replace it.
    Call connected =
        takesOptions
            ? call.withDefaults(options).withSudo(call.sudo() && user != User.ORDINARY)
            : call;
    return connected.withProgram(program).through(enter);
  }

  /**
   * Fills in {@link #RUNBOOK}. The space keeps a path that ends with it from being filled again.
   */
  Step fillRunbook(Step step) {
    return step.fillText(" " + RUNBOOK, " " + runbook);
  }
}
