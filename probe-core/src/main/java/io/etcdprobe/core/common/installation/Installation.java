package io.etcdprobe.core.common.installation;

import io.etcdprobe.core.common.text.Argument;
import io.etcdprobe.core.common.text.Argument.Trusted;
import io.etcdprobe.core.common.text.Argument.Untrusted;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.common.text.Where;
import io.etcdprobe.core.common.text.Where.Role;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * How etcd is installed on this machine. It turns the rules' steps into commands that run there
 * (decision 0064).
 *
 * @param member the name of this machine's member; empty if it has none
 * @param service the unit or container, or a StatefulSet as namespace/name; empty if unknown
 * @param log the command that prints the member's log; empty if unknown
 * @param flags the file that has the member's settings; null if unknown
 * @param dataDirectory the member's data directory; empty if unknown
 * @param etcdctl how to call etcdctl outside of a container; empty if this machine has none. For
 *     the kubectl plugin, it is the pod to call it in
 * @param measured whether the steps come from measuring the member just now
 * @param traits what else is known about the member and its cluster
 */
public record Installation(
    InstallationKind kind,
    String member,
    Argument service,
    List<String> log,
    @Nullable FlagFile flags,
    Argument dataDirectory,
    String etcdctl,
    boolean measured,
    Shell shell,
    Set<Trait> traits) {

  /** A fact that changes the steps. */
  public enum Trait {
    /** The member has auto-compaction turned on. */
    AUTO_COMPACTS,
    /** A pod passes flags as arguments, and etcd refuses a variable for the same flag. */
    HAS_ARGUMENTS,
    /** The plugin has no credentials for etcd. */
    NO_CREDENTIALS,
    /** The member is stopped, and its account runs another process named etcd. */
    STRAY_PROCESS,
    /** The cluster has only one member. */
    SINGLE_MEMBER,
    /** The plugin's explain has just read the logs of all members. */
    EXPLAINED,
    /** etcd has accepted a request that needs the root role. */
    ROOT_ROLE
  }

  /** An installation about which nothing is known. */
  public static final Installation UNKNOWN = without(Shell.UNKNOWN);

  private static final String DATA_DIR = "DATA_DIR";

  /** etcd enables authentication only if the user root exists and has the root role. */
  private static final List<String> ROOT_LOGIN =
      List.of("--user", "root", "--password-file", "ROOT_PASSWORD_FILE");

  /** Matches the URL of a StatefulSet's pod, and captures the set and its namespace. */
  private static final Pattern POD =
      Pattern.compile("(?:https?://)?([a-z0-9-]+)-\\d+\\.[a-z0-9-]+\\.([a-z0-9-]+)\\.svc[.:].*");

  public Installation {
    log = List.copyOf(log);
    traits = Set.copyOf(traits);
  }

  /** Creates an installation without traits. */
  public Installation(
      InstallationKind kind,
      String member,
      Argument service,
      List<String> log,
      @Nullable FlagFile flags,
      Argument dataDirectory,
      String etcdctl,
      boolean measured,
      Shell shell) {
    this(kind, member, service, log, flags, dataDirectory, etcdctl, measured, shell, Set.of());
  }

  /** Returns a copy with a trait added if it applies. */
  public Installation with(Trait trait, boolean applies) {
    Set<Trait> all = new HashSet<>(traits);
    if (applies) {
      all.add(trait);
    }
    return new Installation(
        kind, member, service, log, flags, dataDirectory, etcdctl, measured, shell, all);
  }

  /** Returns a copy whose member has another name. */
  public Installation named(String name) {
    return new Installation(
        kind, name, service, log, flags, dataDirectory, etcdctl, measured, shell, traits);
  }

  /** Returns a copy whose shell has another test for installed programs. */
  public Installation withPrograms(Predicate<String> has) {
    return with(shell.withPrograms(has));
  }

  private Installation with(Shell other) {
    return new Installation(
        kind, member, service, log, flags, dataDirectory, etcdctl, measured, other, traits);
  }

  /**
   * Returns a copy whose steps do not depend on what has failed with etcd.
   *
   * @param absent the members that do not respond
   * @param outage whether no write succeeds, so that the control plane's API servers are down
   */
  public Installation during(Set<String> absent, boolean outage) {
    ControlPlane plane = shell.controlPlane();
    return plane == null ? this : with(shell.withControlPlane(plane.during(absent, outage)));
  }

  /** Returns the nodes, if the reader reaches them only through kubectl. */
  Optional<ControlPlane> controlPlane() {
    return Optional.ofNullable(shell.controlPlane())
        .or(() ->
            Optional.of(ControlPlane.BARE)
                .filter(_ -> shell.remote() && kind == InstallationKind.KUBEADM));
  }

  /** Returns the installation of a machine that has no member. */
  public static Installation without(Shell shell) {
    return of(InstallationKind.OTHER, new Trusted(""), shell);
  }

  private static Installation of(InstallationKind kind, Argument service, Shell shell) {
    String etcdctl = shell.has().test(EtcdctlCall.PROGRAM) ? EtcdctlCall.PROGRAM : "";
    return new Installation(
        kind, "", service, List.of(), null, new Trusted(""), etcdctl, false, shell);
  }

  /**
   * Returns the installation that a user of the kubectl plugin sees.
   *
   * @param statefulSet the StatefulSet as namespace/name; empty for the control plane's etcd
   * @param pod a pod in which etcd runs, for etcdctl; empty if there is none
   */
  public static Installation throughKubectl(String statefulSet, String pod, Shell shell) {
    InstallationKind kind = statefulSet.isEmpty() ? InstallationKind.KUBEADM : InstallationKind.POD;
    return new Installation(
        kind, "", new Trusted(statefulSet), List.of(), null, new Trusted(""), pod, false, shell);
  }

  /** Returns the steps that renew a member's certificates, if they show who issued them. */
  public static List<Step> renewal(InstallationKind kind, @Nullable Where node) {
    Step renew = Step.of("Renew the certificates").script(kind.renew()).on(node);
    return kind != InstallationKind.KUBEADM
        ? List.of(renew.withText("Renew the certificates, on one server at a time"))
        : List.of(
            renew,
            // The kubelet starts it again. The pattern spares API servers of other clusters.
            Step.of("Then restart the API server")
                .words("sudo pkill -f '^kube-apiserver .*/etc/kubernetes/pki/apiserver-etcd'")
                .on(node),
            Step.of(
                "Its other certificates may be due too, and those of the other nodes. Each kubeadm"
                    + " upgrade renews them all."));
  }

  /**
   * Returns this installation as the engine knows it.
   *
   * @param name the name that this machine's member has in the findings; null to keep the name
   * @param urls the members' URLs or addresses, which show whether they are pods
   */
  public Installation measuring(@Nullable String name, List<String> urls) {
    if (shell.user() == Shell.User.KUBECTL) {
      return this;
    }
    if (!member.isEmpty() || shell.controlPlane() != null) {
      String known = Objects.requireNonNullElse(name, member);
      return new Installation(
          kind,
          known,
          service,
          log,
          flags,
          dataDirectory,
          etcdctl,
          shell.privileged(),
          shell,
          traits);
    }
    return urls.stream()
        .map(POD::matcher)
        .filter(Matcher::matches)
        .findFirst()
        .map(pod ->
            new Untrusted(
                pod.group(2) + "/" + pod.group(1), "only the members' URLs name the StatefulSet"))
        .map(set -> of(InstallationKind.POD, set, shell))
        .orElse(this);
  }

  /** Returns the steps as they run in this installation. Fitting them again changes nothing. */
  public List<Step> fit(List<Step> steps) {
    List<Step> fitted = new ArrayList<>();
    for (Step step : new StopGuard(this).addTo(steps)) {
      for (Step each : lookUp(forClusterSize(withRootLogin(step)))) {
        (shell.remote()
                ? new KubectlCall(this).fit(each).stream()
                : shell.fit(locate(each)).stream())
            .filter(next -> fitted.stream().noneMatch(earlier -> repeats(next, earlier)))
            .forEach(fitted::add);
      }
    }
    if (!fitted.isEmpty() || steps.isEmpty()) {
      return List.copyOf(fitted);
    }
    if (controlPlane().filter(ControlPlane::inPod).isPresent()) {
      return new KubectlCall(this).fit(Step.readLog("Read etcd's log", null));
    }
    return log.isEmpty()
        ? List.of()
        : shell.fit(new Step("Read etcd's log", log)).stream().toList();
  }

  /** Returns whether etcd-probe logged in as a user who is not known to have the root role. */
  boolean mayLackRootRole() {
    return !traits.contains(Trait.ROOT_ROLE)
        && !shell.etcdctl().getOrDefault("ETCDCTL_USER", "root").equals("root");
  }

  private Step withRootLogin(Step step) {
    return mayLackRootRole()
        ? KubectlCall.everyCall(
            step, call -> call.needsRootRole() ? call.withDefaults(ROOT_LOGIN) : call)
        : step;
  }

  private Step forClusterSize(Step step) {
    boolean inTurn = step.node() == Role.EACH_IN_TURN;
    if (traits.contains(Trait.SINGLE_MEMBER) && step.node() == Role.EACH_OTHER_MEMBER) {
      return step.withoutCommand().orElse(step);
    }
    if (traits.contains(Trait.SINGLE_MEMBER) && (inTurn || step.node() == Role.EACH_MEMBER)) {
      String only = kind == InstallationKind.POD ? statefulSet() + "-0" : member;
      return only.isEmpty() ? step.on(Role.MEMBERS_NODE) : step.on(only);
    }
    return inTurn
        ? step.withText(step.text() + ", one member at a time and only while the others are up")
            .on(Role.EACH_MEMBER)
        : step;
  }

  private static boolean repeats(Step step, Step earlier) {
    return step.command().isEmpty()
        ? step.equals(earlier)
        : (KubectlCall.runs(step) || step.action() == Step.Action.CHECK)
            && step.action() == earlier.action()
            && step.command().equals(earlier.command())
            && Objects.equals(step.node(), earlier.node());
  }

  private List<Step> lookUp(Step step) {
    return switch (step.action()) {
      case null -> List.of(step);
      case MOVE_LEADER, RERUN_ON_NODE, WAIT, SHOW_TIMELINE, MOUNT_AGAIN, RESTART -> List.of(step);
      case CHECK -> check(step);
      case FAIL_OVER ->
          List.of(ClientPort.forPrograms(step, isHere(step) ? shell.has() : _ -> true));
      case ETCDCTL -> List.of(new EtcdctlCall(this).fit(step));
      case READ_LOG -> List.of(readLog(step));
      case CHANGE_FLAGS, FIX_FLAGS -> new FlagChange(this, step).steps();
      case AUTO_COMPACT ->
          traits.contains(Trait.AUTO_COMPACTS)
              ? List.of(
                  Step.of("If old revisions pile up again, lower --auto-compaction-retention."))
              : new FlagChange(this, step).steps();
      case LIFT_POD_LIMITS -> List.of(liftPodLimits(step));
      case MOVE_POD -> movePod(step);
      case START -> List.of(start(step));
      case ALLOW_SLOW_START -> List.of(allowSlowStart(step));
      case STOP -> List.of(stop(step));
      case RENEW_CERTIFICATES -> renew(step);
    };
  }

  /** Leaves out the node if the user is on it, and fills in its data directory. */
  private Step locate(Step step) {
    if (!isHere(step)) {
      return step;
    }
    Step filled = dataDirectory.text().isEmpty() ? step : step.fill(DATA_DIR, dataDirectory);
    return filled.on(shell.present() ? null : step.node());
  }

  boolean isHere(Step step) {
    return step.node() == null || step.isOn(member);
  }

  private boolean isInPod(Step step) {
    return kind == InstallationKind.POD
        && memberOf(step).matches(Pattern.quote(statefulSet()) + "-\\d+(\\..*)?");
  }

  String namespace() {
    return service.text().substring(0, Math.max(service.text().indexOf('/'), 0));
  }

  String statefulSet() {
    return service.text().substring(service.text().indexOf('/') + 1);
  }

  private List<Step> check(Step step) {
    if (KubectlCall.runs(step)) {
      return List.of(step);
    }
    if (isInPod(step)) {
      return List.of(readLog(step.withText("Read the log of " + memberOf(step))));
    }
    if (measured && step.node() == Role.EACH_MEMBER) {
      return List.of(step.on(Role.EACH_OTHER_MEMBER));
    }
    return measured && isHere(step) ? List.of() : List.of(step);
  }

  /** The selector protects pods on other nodes, in case the name is wrong. */
  private List<Step> movePod(Step step) {
    Step see = step.as(null).here();
    String pod = step.command().getLast();
    String space = step.command().get(step.command().size() - 2);
    Optional<String> node =
        controlPlane()
            .map(plane -> plane.node(memberOf(step), member))
            .orElse(Optional.of(memberOf(step)).filter(_ -> kind == InstallationKind.KUBEADM))
            .filter(ControlPlane.NAME.asMatchPredicate());
    if (node.isEmpty() || space.equals(ControlPlane.SYSTEM)) {
      return List.of(see);
    }
    return List.of(
        see,
        Step.run("To move it (only a controller recreates it)", "kubectl cordon")
            .value(new Trusted(node.get()))
            .words("&& kubectl delete pod -n")
            .value(new Trusted(space))
            .words("--field-selector")
            .value(new Trusted("metadata.name=%s,spec.nodeName=%s".formatted(pod, node.get())))
            .optional(),
        Step.run("When its workload no longer selects this node", "kubectl uncordon")
            .value(new Trusted(node.get()))
            .optional());
  }

  private List<Step> renew(Step step) {
    if (!kind.renew().isEmpty()) {
      return renewal(kind, step.node());
    }
    // On its own node, check can tell from the files who issued them.
    Step words = Step.of(step.text());
    return isHere(step) || kind == InstallationKind.POD
        ? List.of(words)
        : List.of(
            words,
            Step.check("To get the commands", Objects.requireNonNull(step.node())).optional());
  }

  private Step readLog(Step step) {
    if (isInPod(step)) {
      // This changes nothing, so the names may be from the members.
      return new Step(
          step.text(),
          List.of("kubectl", "logs", "--tail", "50", "--namespace", namespace(), pod(step)));
    }
    return isHere(step) && !log.isEmpty() && !shell.remote()
        ? step.withCommand(log).as(null)
        : step;
  }

  private Step liftPodLimits(Step step) {
    Step empty =
        Step.of("Remove the pod's limits, also from any kubeadm patch. This restarts etcd")
            .on(member);
    return Optional.ofNullable(kind == InstallationKind.KUBEADM && isHere(step) ? flags : null)
        .flatMap(file -> file.removeLimits(empty))
        .orElse(step);
  }

  /** The drop-in's name sorts after override.conf. kubeadm probes every 10s. */
  private Step allowSlowStart(Step step) {
    Step command = Step.of(step.text().replaceFirst("\\.$", "")).on(step.node());
    if (isHere(step) && kind == InstallationKind.SYSTEMD) {
      return run(
          command,
          "printf '[Service]\\nTimeoutStartSec=infinity\\n' | sudo install -Dm644 /dev/stdin"
              + " /etc/systemd/system/SERVICE.service.d/start.conf && sudo systemctl daemon-reload"
              + " && sudo systemctl reset-failed SERVICE && sudo systemctl restart --no-block"
              + " SERVICE",
          member);
    }
    return isHere(step) && kind == InstallationKind.KUBEADM && flags != null
        ? command
            .words(
                "sudo sed -i -E '/startupProbe:/,/failureThreshold:/s/(failureThreshold:).*/\\1"
                    + " 180/'")
            .value(flags.path(), "FILE")
        : step;
  }

  private Step stop(Step step) {
    boolean alone = kind == InstallationKind.SYSTEMD || kind == InstallationKind.DOCKER;
    return alone && isHere(step)
        ? run(
            Step.of(step.text().replaceFirst("\\.$", "")).on(step.node()),
            kind == InstallationKind.DOCKER
                ? "sudo docker stop SERVICE"
                : "sudo systemctl stop SERVICE",
            member)
        : step;
  }

  /** Returns whether Kubernetes starts the members, or the reader has no shell on their nodes. */
  public boolean inKubernetes() {
    return kind == InstallationKind.POD || shell.remote();
  }

  /**
   * Returns a step that starts etcd on any member's node, and changes nothing if it runs there. It
   * is empty unless a unit runs etcd, with a name that the other nodes are likely to share. Without
   * --no-block, systemctl would wait for a quorum.
   */
  public Optional<Step> startIfStopped(String text, String nodes) {
    String unit = service.text();
    boolean shared = !unit.contains("@") && (member.isEmpty() || !unit.contains(member));
    return kind == InstallationKind.SYSTEMD && !unit.isEmpty() && shared
        ? Optional.of(
            run(Step.of(text).on(nodes), "sudo systemctl start --no-block SERVICE", member))
        : Optional.empty();
  }

  private Step start(Step step) {
    Step command = step.withText(step.text().replaceFirst("\\.$", "")).as(null);
    if (isInPod(step)) {
      return run(command.here(), kind.restart(), pod(step));
    }
    if (!isHere(step) || kind.restart().isEmpty()) {
      return step;
    }
    // A manifest is moved out of its directory to stop the member.
    return kind == InstallationKind.KUBEADM
            && flags != null
            && !flags.path().text().contains("/manifests/")
        ? command.words("sudo mv").value(flags.path(), "FILE").words("/etc/kubernetes/manifests/")
        : run(command, kind.restart(), member);
  }

  private static String memberOf(Step step) {
    return step.node() instanceof Where.Named(String name) ? name : "";
  }

  /** Returns the pod of a step. A member that never started has only its DNS name. */
  private static String pod(Step step) {
    return memberOf(step).replaceFirst("\\..*", "");
  }

  /**
   * Appends a command of the table, with this installation's names.
   *
   * @param pod selects one of etcd's own pods
   */
  Step run(Step step, String template, String pod) {
    Step call =
        step.withCommand(List.of())
            .script(template)
            .fill(
                Map.of(
                    "NAMESPACE",
                    service.with(namespace()),
                    "SERVICE",
                    service.with(statefulSet()),
                    "MEMBER",
                    service.with(pod)));
    return call.withCommand(
        Stream.concat(step.command().stream(), call.command().stream()).toList());
  }
}
