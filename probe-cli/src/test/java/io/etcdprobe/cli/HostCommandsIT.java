package io.etcdprobe.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.common.installation.ClientPort;
import io.etcdprobe.core.common.installation.FlagFile;
import io.etcdprobe.core.common.installation.Installation;
import io.etcdprobe.core.common.installation.InstallationKind;
import io.etcdprobe.core.common.installation.Shell;
import io.etcdprobe.core.common.text.Argument.Trusted;
import io.etcdprobe.core.common.text.HostCommand;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.look.Denial;
import io.etcdprobe.export.text.StepText;
import io.etcdprobe.logs.catalog.MessageCatalog;
import io.etcdprobe.testing.EtcdBuild;
import io.etcdprobe.testing.EtcdCluster;
import io.etcdprobe.testing.EtcdMember;
import io.etcdprobe.testing.Generated;
import io.etcdprobe.testing.Nightly;
import io.etcdprobe.testing.Programs;
import io.etcdprobe.testing.Require;
import io.etcdprobe.testing.Waits;
import io.etcdprobe.watch.discovery.LogSource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Runs the commands that advice can contain, as a shell gets them, and writes the reference page
 * that lists them. {@code NextStepsIT} checks that they fix the faults.
 */
class HostCommandsIT {

  /**
   * The beginnings of the commands that need what a test machine may lack, and where they were
   * taken from.
   */
  private static final Map<String, String> NOT_RUN =
      Map.of(
          "systemctl",
          "systemctl(1)",
          "timedatectl",
          "timedatectl(1)",
          "zfs",
          "zfs-set(8)",
          "kubectl",
          "kubectl's reference");

  /**
   * Matches the commands that {@code StacksIT} runs, because they need other kernel modules or
   * change the node.
   */
  private static final Pattern IN_GUEST =
      Pattern.compile("^(mdadm|lvs|lvchange|lvextend|dmsetup|swapoff)|sync_speed");

  /** The commands that find nothing on a healthy machine, or never end. */
  private static final Map<HostCommand, Integer> OTHER_STATUS =
      Map.of(HostCommand.OOM_KILLS, 1, HostCommand.LINK_CHANGES, 124);

  /** Matches a step whose command is written in place, and captures its program. */
  private static final Pattern INLINE =
      Pattern.compile(
          "Step\\.run\\((?:\"(?:[^\"\\\\]++|\\\\.)*+\"|[^;\",]++)++,\\s*\"(?:sudo )?([\\w-]+)");

  @TempDir Path directory;

  /** Returns the commands of the enum, the causes and the known errors. */
  private static List<Step> steps() {
    return Stream.of(
            Stream.of(HostCommand.values()).map(command -> Step.run(command.name(), command)),
            Stream.of(Cause.values()).flatMap(cause -> cause.advice("m1").stream()),
            MessageCatalog.entries().stream().flatMap(entry -> entry.error().fix().stream()))
        .flatMap(steps -> steps)
        .filter(step ->
            !step.command().isEmpty()
                && step.action() != Step.Action.CHANGE_FLAGS
                && step.action() != Step.Action.FIX_FLAGS)
        .filter(step -> step.action() != Step.Action.AUTO_COMPACT)
        .filter(step -> !step.command().contains("etcd-probe"))
        .collect(
            Collectors.toMap(HostCommandsIT::line, step -> step, (first, _) -> first, TreeMap::new))
        .values()
        .stream()
        .toList();
  }

  private static String line(Step step) {
    return StepText.command(step.command()).replace("sudo ", "");
  }

  private static @Nullable String source(Step step) {
    return NOT_RUN.keySet().stream()
        .filter(line(step)::startsWith)
        .findFirst()
        .map(NOT_RUN::get)
        .orElse(null);
  }

  @Nightly
  @Test
  void everyHostCommandRuns() throws Exception {
    Require.root();
    Require.programs("unshare", "openssl", "curl", "ip", "journalctl", "mkfs.ext4");
    EtcdBuild build = EtcdBuild.all().getLast();
    Path etcdutl = build.etcd().resolveSibling("etcdutl");
    Require.that(Files.exists(etcdutl), "etcdutl, from etcd 3.5");
    Path stopped = directory.resolve("copy");
    Process idle = new ProcessBuilder("sleep", "300").start();
    try (EtcdMember member = EtcdMember.launch(build, directory);
        LoopDisk disk = Objects.requireNonNull(LoopDisk.create(directory, 64 << 20))) {
      EtcdMember.awaitHealthy(member.url());
      member.halt();
      sh("cp -a " + member.data() + " " + stopped);
      member.resume();
      Path mount = Files.createDirectory(directory.resolve("mount"));
      sh("openssl req -x509 -newkey ed25519 -nodes -subj /CN=m1 -keyout key -out crt");
      sh("mkfs.ext4 -q " + disk.device());
      Map<String, String> values =
          Map.of(
              "DEVICE",
              disk.device().toString(),
              "MOUNT_POINT",
              mount.toString(),
              "FILE",
              "crt",
              "CA_FILE",
              "crt",
              "KEY",
              "key",
              "NAME",
              "localhost",
              "USER",
              "root",
              "DATA_DIR",
              stopped.toString(),
              "PEER_URL",
              member.flag("--initial-advertise-peer-urls"));
      SoftAssertions softly = new SoftAssertions();
      for (Step step : steps()) {
        if (source(step) != null
            || IN_GUEST.matcher(line(step)).find()
            || step.action() == Step.Action.ETCDCTL) {
          continue;
        }
        String command =
            Pattern.compile("\\b[A-Z_]{3,}\\b")
                .matcher(line(step))
                .replaceAll(word -> values.getOrDefault(word.group(), word.group()))
                .replace("etcdutl", etcdutl.toString());
        HostCommand known =
            EnumSet.allOf(HostCommand.class).stream()
                .filter(each -> each.name().equals(step.text()))
                .findFirst()
                .orElse(null);
        String script =
            switch (known) {
              case RESUME_PROCESS -> command + " " + idle.pid();
              case END_FSTRIM ->
                  "unshare -pf --mount-proc bash -c '(echo -n fstrim >/proc/self/comm; sleep 60 &"
                      + " wait) & until pgrep -x fstrim; do :; done; "
                      + command
                      + "'";
              case THAW_FILE_SYSTEM ->
                  "unshare -m sh -ec 'mount %1$s %2$s; fsfreeze -f %2$s; %3$s %2$s'"
                      .formatted(disk.device(), mount, command);
              case UNMOUNT, UNMOUNT_AND_CHECK ->
                  "unshare -m sh -ec 'mount %s %s; %s'".formatted(disk.device(), mount, command);
              case SET_SYSCTL -> "unshare -n " + command + " 'net.ipv4.tcp_rmem=4096 8192 16384'";
              case REMOVE_ROUTE ->
                  "unshare -n sh -ec 'ip link set lo up; ip route add SUBNET dev INTERFACE; %s'"
                      .formatted(command)
                      .replace("SUBNET", "192.0.2.0/28")
                      .replace("INTERFACE", "lo");
              case REMOUNT_WRITABLE ->
                  "unshare -m sh -ec 'mount -r %s %s; %s; touch %2$s/file'"
                      .formatted(
                          disk.device(),
                          mount,
                          command.replace(stopped.toString(), mount.toString()));
              case MOUNT -> "unshare -m " + command;
              case MTU_PROBING, CLEAR_CACHED_MTU, CLOSE_PEER_CONNECTIONS -> "unshare -n " + command;
              case LINK_CHANGES -> "timeout 1 " + command;
              case null, default -> command;
            };
        int other = known == null ? 0 : OTHER_STATUS.getOrDefault(known, 0);
        softly
            .assertThatCode(() -> sh(script + " || test $? = " + other))
            .as(script)
            .doesNotThrowAnyException();
      }
      softly.assertAll();
    } finally {
      idle.destroyForcibly();
    }
  }

  @Nightly
  @ParameterizedTest
  @MethodSource("io.etcdprobe.testing.EtcdBuild#all")
  void everyEtcdctlCommandRunsWithOtherVariablesSet(EtcdBuild build) throws Exception {
    try (EtcdCluster cluster = new EtcdCluster(build, directory, 3)) {
      Installation here =
          new Installation(
              InstallationKind.OTHER,
              "m1",
              new Trusted(""),
              List.of(),
              null,
              new Trusted(""),
              build.ctl().toString(),
              false,
              Shell.UNKNOWN.connected(List.of(), Map.of("ETCDCTL_ENDPOINTS", cluster.url(0))));
      EtcdMember other = cluster.member(2);
      List<Step> steps = new ArrayList<>(steps());
      steps.removeIf(step -> step.action() != Step.Action.ETCDCTL);
      Stream.of("snapshot save saved.db", "del etcd-probe/hold", "member remove ID")
          .forEach(arguments -> steps.add(Step.etcdctl("Rule", cluster.url(0), arguments)));
      String id = other.id();
      for (Step step : here.fit(steps)) {
        String script =
            "export ETCDCTL_ENDPOINTS=http://127.0.0.1:1; "
                + line(step)
                    .replace(" ID", " " + id)
                    .replace("=URL", "=" + other.flag("--initial-advertise-peer-urls"));
        // etcd refuses to remove a member in the first seconds.
        Waits.await(script).ignoreExceptions().untilAsserted(() -> sh(script));
      }
      assertThat(cluster.member(0).ctl("member", "list")).doesNotContain(id);
    }
  }

  @Nightly
  @Test
  void nftBlocksTheClientPortWhereThereIsNoIptables() throws Exception {
    Require.root();
    Require.programs("nft", "unshare", "curl");
    Shell shell =
        new Shell(
            Shell.User.ROOT, name -> !name.equals("iptables"), "true", "", List.of(), Map.of());
    Step block =
        Installation.without(shell)
            .fit(List.of(ClientPort.block("Block", "m1", "http://m1:2379").here()))
            .getFirst();
    String get = "curl -s -m 5 --retry-connrefused --retry %d http://127.0.0.1:2379/version";
    Files.writeString(
        directory.resolve("script"),
        String.join(
            "\n",
            "ip link set lo up",
            "etcd --data-dir data 2>log &",
            get.formatted(5),
            line(block),
            get.formatted(0) + " && exit 1",
            block.text().replaceAll(".*run (.*)\\)", "$1"),
            get.formatted(0)));

    assertThat(sh("unshare --net --pid --kill-child sh -e script")).contains("etcdserver");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void theStepsForPermissionsLetEtcdsUserIn(boolean owned, @TempDir Path root) throws Exception {
    Require.root();
    String prepare = "chmod 700 . && mkdir data && touch key data/db && chmod 600 key data/db";
    assertThat(shell(root, prepare + (owned ? " && chown -R nobody data && chmod 0 data/db" : "")))
        .isZero();
    String use = "setpriv --reuid nobody --regid 65534 --clear-groups sh -c 'cat key >>data/db'";
    assertThat(shell(root, use)).isNotZero();
    Denial denial =
        new Denial(
            new Trusted("nobody"),
            new Trusted("65534"),
            root.toString(),
            "",
            List.of(new Trusted(root.toString())),
            List.of(new Trusted(root + "/key")),
            new Trusted(root + "/data"),
            owned);

    for (Step step : denial.resolve(Cause.PERMISSION_DENIED.advice("m1"))) {
      if (step.action() != Step.Action.START) {
        assertThat(shell(root, String.join(" ", step.command()).replace("sudo ", ""))).isZero();
      }
    }

    assertThat(shell(root, use)).isZero();
  }

  private static int shell(Path directory, String command) throws Exception {
    return new ProcessBuilder("sh", "-c", command)
        .directory(directory.toFile())
        .redirectError(ProcessBuilder.Redirect.DISCARD)
        .start()
        .waitFor();
  }

  @Test
  void noRuleWritesAnotherProgramsCommandInPlace() throws IOException {
    List<String> programs = new ArrayList<>();
    for (String module :
        List.of(
            "probe-core",
            "fsync-bench",
            "etcd-watch",
            "etcd-logs",
            "net-preflight",
            "exporters",
            "probe-cli")) {
      try (Stream<Path> files = Files.walk(Path.of("..", module, "src/main/java"))) {
        for (Path file : files.filter(Files::isRegularFile).toList()) {
          // These need a kubelet. steps.md says what runs them.
          if (Stream.of("PodAdvice", "KubectlCall", "ControlPlaneCall")
              .anyMatch(name -> file.endsWith(name + ".java"))) {
            continue;
          }
          INLINE
              .matcher(Files.readString(file).replace("kubectl etcd-probe", "etcd-probe"))
              .results()
              .forEach(step -> programs.add(step.group(1)));
        }
      }
    }
    // SupervisorIT runs the steps for systemd. steps.md says how the one for Docker was checked.
    // The test above runs those for permissions.
    // The echo writes to a cgroup file. The trials on kubeadm run the steps that move a pod.
    assertThat(programs)
        .contains("etcd-probe")
        .filteredOn(program -> !program.equals("etcd-probe"))
        .containsExactlyInAnyOrder(
            "journalctl",
            "systemctl",
            "systemctl",
            "systemctl",
            "systemctl",
            "systemctl",
            "kubectl",
            "kubectl",
            "kubectl",
            "docker",
            "echo",
            "chmod",
            "chgrp",
            "setpriv",
            "chown");
  }

  @Test
  void theReferenceListsTheCommands() throws IOException {
    StringBuilder kinds = new StringBuilder();
    for (InstallationKind kind : EnumSet.complementOf(EnumSet.of(InstallationKind.OTHER))) {
      kinds.append(table(kind));
    }
    Path page = Path.of("../docs/development/steps.md");
    Generated.assertPart(
        page, "generated by HostCommandsIT: installations", kinds.toString().strip() + "\n");
    Generated.assertPart(
        page,
        "generated by HostCommandsIT: not run",
        steps().stream()
            .filter(step -> source(step) != null)
            .map(step -> "- `%s`, from %s".formatted(line(step), source(step)))
            .collect(Collectors.joining("\n", "", "\n")));
  }

  private static String table(InstallationKind kind) {
    boolean pod = kind == InstallationKind.POD;
    Installation installation =
        new Installation(
            kind,
            pod ? "" : "MEMBER",
            new Trusted(
                pod ? "NAMESPACE/etcd" : kind == InstallationKind.DOCKER ? "CONTAINER" : "etcd"),
            Step.of("").script(log(kind)).command(),
            switch (kind) {
              case KUBEADM ->
                  new FlagFile(
                      new Trusted("/etc/kubernetes/manifests/etcd.yaml"),
                      FlagFile.Syntax.MANIFEST,
                      "- etcd",
                      Set.of());
              case SYSTEMD ->
                  new FlagFile(
                      new Trusted("/etc/default/etcd"),
                      FlagFile.Syntax.VARIABLES,
                      "ETCD_NAME=m1",
                      Set.of());
              default -> null;
            },
            new Trusted(""),
            switch (kind) {
              case KUBEADM, RKE2 -> "/proc/PID/root/usr/local/bin/etcdctl";
              case SYSTEMD -> "etcdctl";
              default -> "";
            },
            false,
            new Shell(
                Shell.User.SUDO, _ -> true, "etcd-probe", Shell.RUNBOOK, List.of(), Map.of()));
    String node = pod ? "etcd-0" : null;
    StringBuilder table = new StringBuilder("### " + kind.name().toLowerCase(Locale.ROOT) + "\n\n");
    for (Step step :
        List.of(
            Step.readLog("Read the log", node),
            Step.etcdctl("List the members", "member list"),
            Step.changeFlags("Change a flag", node, List.of("--pre-vote=true")),
            Step.start("Start the member.", node),
            Step.renewCertificates("Replace the certificate files.", node))) {
      List<Step> fitted = new ArrayList<>(installation.fit(List.of(step)));
      fitted.removeIf(each -> each.action() == Step.Action.CHECK);
      table.append("- ").append(StepText.line(fitted)).append('\n');
    }
    return table.append('\n').toString();
  }

  private static String log(InstallationKind kind) {
    return "sudo "
        + switch (kind) {
          case KUBEADM, RKE2 ->
              new LogSource.Pods(Path.of("/var/log/pods"), "kube-system").command();
          case K3S -> new LogSource.Journal("-u k3s").command();
          case DOCKER -> new LogSource.Docker("CONTAINER").command();
          default -> new LogSource.Journal("-u etcd").command();
        };
  }

  private String sh(String script) throws IOException, InterruptedException {
    return Programs.run(
        new ProcessBuilder("sh", "-c", "PATH=$PATH:/usr/sbin; " + script)
            .directory(directory.toFile()));
  }
}
