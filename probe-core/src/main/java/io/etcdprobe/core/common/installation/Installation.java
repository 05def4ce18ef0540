package io.etcdprobe.core.common.installation;

import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.common.text.WordList;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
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
 * @param etcdctl how to call etcdctl outside of a container; empty if this machine has none
 * @param measured whether the steps come from measuring the member just now
 */
public record Installation(
    InstallationKind kind,
    String member,
    String service,
    List<String> log,
    @Nullable FlagFile flags,
    String dataDirectory,
    String etcdctl,
    boolean measured,
    Shell shell) {

  /** An installation about which nothing is known. */
  public static final Installation UNKNOWN = without(Shell.UNKNOWN);

  private static final String ETCDCTL = "etcdctl";
  private static final String DATA_DIR = "DATA_DIR";

  /** Matches the URL of a StatefulSet's pod, and captures the set and its namespace. */
  private static final Pattern POD =
      Pattern.compile("(?:https?://)?([a-z0-9-]+)-\\d+\\.[a-z0-9-]+\\.([a-z0-9-]+)\\.svc[.:].*");

  public Installation {
    log = List.copyOf(log);
  }

  /** Returns the installation of a machine that has no member. */
  public static Installation without(Shell shell) {
    return of(InstallationKind.OTHER, "", shell);
  }

  private static Installation of(InstallationKind kind, String service, Shell shell) {
    String etcdctl = shell.has().test(ETCDCTL) ? ETCDCTL : "";
    return new Installation(kind, "", service, List.of(), null, "", etcdctl, false, shell);
  }

  /** Returns the steps that renew a member's certificates, if they show who issued them. */
  public static List<Step> renewal(InstallationKind kind, @Nullable String node) {
    Step renew = Step.of("Renew the certificates").words(kind.renew()).on(node);
    return kind != InstallationKind.KUBEADM
        ? List.of(renew.withText("Renew the certificates, on one server at a time"))
        : List.of(
            renew,
            // The kubelet starts it again. The pattern spares an API server that runs as a
            // workload.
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
    if (!member.isEmpty()) {
      String known = Objects.requireNonNullElse(name, member);
      return new Installation(
          kind, known, service, log, flags, dataDirectory, etcdctl, shell.privileged(), shell);
    }
    return urls.stream()
        .map(POD::matcher)
        .filter(Matcher::matches)
        .findFirst()
        .map(pod -> of(InstallationKind.POD, pod.group(2) + "/" + pod.group(1), shell))
        .orElse(this);
  }

  /** Returns the steps as they run in this installation. Fitting them again changes nothing. */
  public List<Step> fit(List<Step> steps) {
    List<Step> fitted = new ArrayList<>();
    for (Step step : steps) {
      for (Step each : lookUp(step)) {
        shell
            .fit(locate(each))
            .filter(next -> fitted.stream().noneMatch(earlier -> repeats(next, earlier)))
            .ifPresent(fitted::add);
      }
    }
    return fitted.isEmpty() && !steps.isEmpty() && !log.isEmpty()
        ? shell.fit(new Step("Read etcd's log", log)).stream().toList()
        : List.copyOf(fitted);
  }

  private static boolean repeats(Step step, Step earlier) {
    return step.command().isEmpty()
        ? step.equals(earlier)
        : step.action() == Step.Action.CHECK && step.withText("").equals(earlier.withText(""));
  }

  private List<Step> lookUp(Step step) {
    return switch (step.action()) {
      case null -> List.of(step);
      case MOVE_LEADER -> List.of(step);
      case CHECK -> check(step);
      case FAIL_OVER ->
          List.of(ClientPort.forPrograms(step, isHere(step) ? shell.has() : _ -> true));
      case ETCDCTL -> List.of(etcdctl(step));
      case READ_LOG -> List.of(readLog(step));
      case CHANGE_FLAGS -> changeFlags(step);
      case START -> List.of(start(step));
      case RENEW_CERTIFICATES -> renew(step);
    };
  }

  /** Leaves out the node if the user is on it, and fills in its data directory. */
  private Step locate(Step step) {
    if (!isHere(step)) {
      return step;
    }
    List<String> command =
        step.command().stream()
            .map(word -> dataDirectory.isEmpty() ? word : word.replace(DATA_DIR, dataDirectory))
            .toList();
    return step.withCommand(command).on(shell.present() ? null : step.node());
  }

  private boolean isHere(Step step) {
    return step.node() == null || step.node().equals(member);
  }

  private boolean isInPod(Step step) {
    return kind == InstallationKind.POD
        && String.valueOf(step.node()).startsWith(statefulSet() + "-");
  }

  private String statefulSet() {
    return service.substring(service.indexOf('/') + 1);
  }

  private List<Step> check(Step step) {
    if (isInPod(step)) {
      return List.of(readLog(step));
    }
    if (measured && Step.EACH_MEMBER.equals(step.node())) {
      return List.of(step.on("each other member"));
    }
    return measured && isHere(step) ? List.of() : List.of(step);
  }

  private List<Step> renew(Step step) {
    if (!kind.renew().isEmpty()) {
      return renewal(kind, step.node());
    }
    // On its own node, check can tell from the files who issued them.
    Step words = Step.of(step.text());
    return isHere(step) || kind == InstallationKind.POD
        ? List.of(words)
        : List.of(words, Step.check("To get the commands", String.valueOf(step.node())));
  }

  private Step readLog(Step step) {
    if (isInPod(step)) {
      return inPod(step, "kubectl logs --tail 50 --namespace NAMESPACE MEMBER");
    }
    return isHere(step) && !log.isEmpty() ? step.withCommand(log).as(null) : step;
  }

  private Step start(Step step) {
    Step command = step.withText(step.text().replaceFirst("\\.$", "")).as(null);
    if (isInPod(step)) {
      return inPod(command, kind.restart());
    }
    if (!isHere(step) || kind.restart().isEmpty()) {
      return step;
    }
    // A manifest is moved out of its directory to stop the member.
    return kind == InstallationKind.KUBEADM
            && flags != null
            && !flags.path().contains("/manifests/")
        ? command.words("sudo mv").value(flags.path()).value("/etc/kubernetes/manifests/")
        : command.withCommand(fill(kind.restart(), member));
  }

  /**
   * Returns a step that runs kubectl from here. A member that never started has only its DNS name.
   */
  private Step inPod(Step step, String template) {
    return new Step(
        step.text(),
        fill(template, Objects.requireNonNullElse(step.node(), "POD").replaceFirst("\\..*", "")));
  }

  private Step etcdctl(Step step) {
    List<String> words = step.command();
    int program = words.indexOf(ETCDCTL);
    Map<String, String> variables = new TreeMap<>(shell.etcdctl());
    if (program > 0) {
      variables.put("ETCDCTL_ENDPOINTS", words.get(program - 1).substring(Step.ENDPOINTS.length()));
    }
    boolean lacksTls =
        variables.getOrDefault("ETCDCTL_ENDPOINTS", "").startsWith("https:")
            && !variables.containsKey("ETCDCTL_CACERT");
    Step call = Step.of(step.text() + (lacksTls ? " (with your ETCDCTL_ certificates)" : ""));
    if (!etcdctl.isEmpty()) {
      // sudo would remove the variables that have the user's own certificates.
      call = call.words(shell.user() == Shell.User.ORDINARY || lacksTls ? "" : "sudo");
      call = call.words(variables.isEmpty() ? "" : "env");
      for (Map.Entry<String, String> variable : variables.entrySet()) {
        call = call.value(variable.getKey() + "=" + variable.getValue());
      }
      call = call.value(etcdctl);
    } else if (canEnter() && !words.contains("snapshot")) {
      // A snapshot would stay in the container.
      String name = kind == InstallationKind.POD ? statefulSet() + "-0" : member;
      call = call.withCommand(fill(kind.enter(), name)).words(ETCDCTL);
      for (Map.Entry<String, String> variable : variables.entrySet()) {
        if (kind != InstallationKind.POD && kind != InstallationKind.DOCKER) {
          String option = variable.getKey().replace("ETCDCTL_", "--").toLowerCase(Locale.ROOT);
          call = call.words(option).value(variable.getValue());
        }
      }
    } else {
      return Step.of(
          "%s (etcdctl %s). To get etcdctl, follow \"Before you start\" in %s."
              .formatted(
                  step.text(),
                  String.join(" ", words.subList(program + 1, words.size())),
                  Shell.RUNBOOK));
    }
    List<String> command = new ArrayList<>(call.command());
    command.addAll(words.subList(program + 1, words.size()));
    return call.withCommand(command);
  }

  /** Returns whether etcdctl can run in the member's container. */
  private boolean canEnter() {
    // On a node, etcdctl is taken from the running container, so this one is down.
    return !kind.enter().isEmpty()
        && !(kind == InstallationKind.KUBEADM && shell.privileged())
        && shell.has().test(kind == InstallationKind.DOCKER ? "docker" : "kubectl");
  }

  private List<Step> changeFlags(Step step) {
    List<Flag> changes = step.command().stream().flatMap(each -> Flag.of(each).stream()).toList();
    boolean local = isHere(step) || Step.EACH_MEMBER.equals(step.node());
    if (changes.size() < step.command().size() || !(local || kind == InstallationKind.POD)) {
      return List.of(inWords(step));
    }
    Step edit = step.as(null).withCommand(List.of());
    return switch (kind) {
      case KUBEADM ->
          edit(edit, changes)
              .map(found ->
                  List.of(
                      found,
                      Step.of(
                          "Change the kubeadm-config ConfigMap too, or an upgrade undoes this.")))
              .orElse(List.of(inWords(step)));
      case SYSTEMD ->
          List.of(
              restarting(
                  edit(edit, changes)
                      .orElseGet(() ->
                          edit.withText(step.text() + ", so that etcd starts " + change(step))
                              .words("sudo systemctl edit --full")
                              .value(service))));
      case K3S, RKE2 ->
          changes.size() == 1 && changes.getFirst().value() != null
              ? List.of(restarting(dropIn(edit, changes.getFirst())))
              : List.of(inWords(step));
      case POD -> {
        Step set = inPod(edit, "kubectl set env --namespace NAMESPACE statefulset/SERVICE");
        for (Flag flag : changes) {
          set = set.value(flag.variable() + (flag.value() == null ? "-" : "=" + flag.value()));
        }
        yield List.of(set);
      }
      case DOCKER, OTHER ->
          edit(edit, changes)
              .map(found -> List.of(found, Step.of("Then restart etcd.")))
              .orElse(List.of(inWords(step)));
    };
  }

  private Optional<Step> edit(Step step, List<Flag> changes) {
    return Optional.ofNullable(flags).flatMap(file -> file.edit(changes)).map(step::withCommand);
  }

  /** Adds a flag to k3s or RKE2. Source: docs.k3s.io/installation/configuration. */
  private Step dropIn(Step step, Flag flag) {
    String directory = "/etc/rancher/" + kind.name().toLowerCase(Locale.ROOT) + "/config.yaml.d";
    return step.words("sudo mkdir -p " + directory)
        .words("&& echo 'etcd-arg+: [" + flag.name() + "=" + flag.value() + "]'")
        .words("| sudo tee " + directory + "/etcd-" + flag.name() + ".yaml");
  }

  private Step restarting(Step edit) {
    List<String> command = new ArrayList<>(edit.command());
    command.add("&&");
    command.addAll(fill(kind.restart(), member));
    return edit.withCommand(command);
  }

  private Step inWords(Step step) {
    return Step.of(
        "%s: %s%s %s."
            .formatted(
                step.text(),
                kind == InstallationKind.DOCKER ? "recreate etcd's container" : "restart etcd",
                step.node() == null || (isHere(step) && shell.present())
                    ? ""
                    : " on " + step.node(),
                change(step)));
  }

  private static String change(Step step) {
    return WordList.of(
        step.command().stream()
            .map(flag -> (flag.contains("=") ? "with " : "without ") + flag)
            .toList());
  }

  /** Returns a command of the table, with this installation's names. */
  private List<String> fill(String template, String name) {
    int slash = service.indexOf('/');
    Step command = Step.of("");
    for (String word : template.split(" ", -1)) {
      String filled =
          word.replace("NAMESPACE", service.substring(0, Math.max(slash, 0)))
              .replace("SERVICE", service.substring(slash + 1))
              .replace("MEMBER", name);
      command = filled.equals(word) ? command.words(word) : command.value(filled);
    }
    return command.command();
  }
}
