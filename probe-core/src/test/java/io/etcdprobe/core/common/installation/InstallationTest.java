package io.etcdprobe.core.common.installation;

import static io.etcdprobe.core.common.installation.InstallationKind.K3S;
import static io.etcdprobe.core.common.installation.InstallationKind.KUBEADM;
import static io.etcdprobe.core.common.installation.InstallationKind.OTHER;
import static io.etcdprobe.core.common.installation.InstallationKind.SYSTEMD;
import static io.etcdprobe.core.common.text.Where.Role.EACH_MEMBER;
import static java.util.function.Predicate.not;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.etcdprobe.core.common.installation.FlagFile.Syntax;
import io.etcdprobe.core.common.installation.Shell.User;
import io.etcdprobe.core.common.text.Argument.Trusted;
import io.etcdprobe.core.common.text.HostCommand;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Remedies;
import io.etcdprobe.testing.Steps;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class InstallationTest {

  private static final String ASK =
      "The next step stops %1$s, so check that this is safe: `%2$setcd-probe can-stop %1$s` ";

  private static final Map<String, String> TLS =
      Map.of("ETCDCTL_CACERT", "/pki/ca.crt", "ETCDCTL_ENDPOINTS", "https://127.0.0.1:2379");
  private static final Step QUOTA =
      Step.changeFlags("Raise the quota", "m1", List.of("--quota-backend-bytes=8000"));

  @TempDir Path directory;

  private static Shell shell(User user, String... missing) {
    return new Shell(
        user, not(Set.of(missing)::contains), "etcd-probe", "docs/runbook.md", List.of(), TLS);
  }

  private static Installation installed(
      InstallationKind kind, @Nullable FlagFile flags, String etcdctl, Shell shell) {
    return new Installation(
            kind,
            "m1",
            new Trusted("etcd"),
            List.of("sudo", "log"),
            flags,
            new Trusted("/data"),
            etcdctl,
            false,
            shell)
        .measuring(null, List.of());
  }

  private static String fit(Shell shell, Step... steps) {
    return Steps.flat(installed(SYSTEMD, null, "etcdctl", shell).fit(List.of(steps)));
  }

  @Test
  void leavesOutAFailoverIfTheNodeHasNoFirewallProgram() {
    Step block = ClientPort.block("Block", "m1", "http://m1:2379");

    assertThat(fit(shell(User.ROOT, "iptables", "nft"), Step.of("Wait."), block))
        .isEqualTo("Wait.");
  }

  @Test
  void stopsAMemberThroughItsUnit() {
    assertThat(fit(shell(User.ROOT), Step.of("Stop it.").as(Step.Action.STOP).on("m1")))
        .isEqualTo(ASK.formatted("m1", "") + "Stop it: `systemctl stop etcd`");
  }

  @Test
  void keepsFlagsThatAreShownInPlaceOfACommand() {
    Step flags = Step.of("Set these").script("--heartbeat-interval=450 --election-timeout=4500");

    assertThat(fit(shell(User.ROOT).withPrograms(_ -> false), flags))
        .isEqualTo("Set these: `--heartbeat-interval=450 --election-timeout=4500`");
  }

  @Test
  void entersTheSidecarsPodOnce() {
    Shell pod =
        new Shell(
            User.ROOT,
            _ -> false,
            "etcd-probe",
            "",
            List.of(),
            Map.of(),
            List.of("kubectl", "exec", "p", "--"),
            Shell.Plugin.NONE,
            null);
    Installation here = Installation.without(pod);

    assertThat(Steps.flat(here.fit(here.fit(List.of(Step.run("Look", "sudo etcd-probe top"))))))
        .isEqualTo("Look: `kubectl exec p -- etcd-probe top`");
  }

  @Test
  void neverAsksForTheCheckThatJustRanAsRoot() {
    Step[] steps = {
      Step.check("Look", "m1"), Step.check("Look", "m2"), Step.check("Look", EACH_MEMBER)
    };

    assertThat(fit(shell(User.SUDO), steps))
        .isEqualTo(
            "Look (on m2): `sudo etcd-probe check` Look (on each other member): `sudo etcd-probe"
                + " check`");
    assertThat(fit(shell(User.ORDINARY), steps[0])).isEqualTo("Look: `sudo etcd-probe check`");
    assertThat(fit(shell(User.SERVICE), steps[0]))
        .isEqualTo("Look (on m1): `sudo etcd-probe check`");
    assertThat(fit(shell(User.SUDO), steps[0])).isEqualTo("Read etcd's log: `sudo log`");
  }

  @Test
  void namesNoOtherMembersInAClusterOfOne() {
    Installation single =
        installed(SYSTEMD, null, "", shell(User.ROOT)).with(Installation.Trait.SINGLE_MEMBER, true);

    assertThat(
            Steps.flat(
                single.fit(List.of(Step.check("Look", EACH_MEMBER), Remedies.autoCompact()))))
        .startsWith("If etcd has no auto-compaction yet, turn it on")
        .doesNotContain("member", "(on ");
  }

  @Test
  void namesNoProgramThatThisNodeLacks() {
    Shell shell = shell(User.SUDO, "systemctl", "timedatectl", "sudo");

    assertThat(
            fit(
                shell,
                Step.of("Look for a job.")
                    .then(Step.run("To list the timers", HostCommand.TIMERS))
                    .on("m1"),
                Step.run("Turn on NTP", HostCommand.TIME_SYNC),
                Step.run("To see it", HostCommand.TIME_STATUS).optional(),
                Step.run("Turn on NTP", HostCommand.TIME_SYNC).on("m2"),
                Step.run("See errors", HostCommand.KERNEL_ERRORS)))
        .isEqualTo(
            "Look for a job. Turn on NTP. Turn on NTP (on m2): `sudo timedatectl set-ntp true`"
                + " See errors: `dmesg --level err,warn | tail`");
  }

  @Test
  void callsEtcdProbeAsTheUserDid() {
    Shell shell =
        new Shell(
            User.ORDINARY,
            _ -> true,
            "/opt/p/bin/etcd-probe",
            "/opt/p/docs/runbook.md",
            List.of("--endpoints", "a:2379"),
            Map.of());

    assertThat(
            Steps.flat(
                Installation.without(shell)
                    .fit(
                        List.of(
                            Step.run("Defragment", "sudo etcd-probe defrag"),
                            Step.check("Look", "m2"),
                            Step.of("See docs/runbook.md.")))))
        .isEqualTo(
            "Defragment: `/opt/p/bin/etcd-probe defrag --endpoints a:2379`"
                + " Look (on m2): `sudo etcd-probe check` See /opt/p/docs/runbook.md.");
  }

  private static Installation loggedInAs(String user) {
    return Installation.without(
        shell(User.ROOT)
            .connected(
                List.of("--endpoints", "a:2379", "--user", user, "--password-file", "/pw"),
                Map.of("ETCDCTL_USER", user)));
  }

  @ParameterizedTest
  @CsvSource({"defrag --compact", "top", "can-stop m1 --move-leader"})
  void logsInAsRootForACommandThatNeedsTheRootRole(String command) {
    Installation limited = loggedInAs("etcd-probe");

    List<Step> fitted = limited.fit(List.of(Step.run("Run", "sudo etcd-probe " + command)));

    assertThat(Steps.flat(fitted))
        .isEqualTo(
            "Run: `etcd-probe %s --user root --password-file ROOT_PASSWORD_FILE --endpoints"
                + " a:2379`",
            command);
    assertThat(limited.fit(fitted)).isEqualTo(fitted);
  }

  @Test
  void keepsALoginThatIsEnough() {
    List<Step> ask = List.of(Step.run("Run", "sudo etcd-probe can-stop"));
    List<Step> defrag = List.of(Step.run("Run", "sudo etcd-probe defrag"));

    assertThat(Steps.flat(loggedInAs("etcd-probe").fit(ask)))
        .endsWith("--user etcd-probe --password-file /pw`");
    assertThat(Steps.flat(loggedInAs("root").fit(defrag)))
        .endsWith("--user root --password-file /pw`");
    assertThat(Steps.flat(loggedInAs("admin").with(Installation.Trait.ROOT_ROLE, true).fit(defrag)))
        .endsWith("--user admin --password-file /pw`");
  }

  @Test
  void runsEtcdctlWhereverItIs() {
    List<Step> list = List.of(Step.etcdctl("List", "https://m2:2379", "member list"));

    assertThat(
            Steps.flat(
                installed(KUBEADM, null, "/proc/7/root/etcdctl", shell(User.ROOT)).fit(list)))
        .isEqualTo(
            "List: `env ETCDCTL_CACERT=/pki/ca.crt ETCDCTL_ENDPOINTS=https://m2:2379"
                + " /proc/7/root/etcdctl member list`");
    assertThat(Steps.flat(installed(KUBEADM, null, "", shell(User.SERVICE)).fit(list)))
        .isEqualTo(
            "List: `kubectl exec --namespace kube-system etcd-m1 -- etcdctl --cacert /pki/ca.crt"
                + " --endpoints https://m2:2379 member list`");
    assertThat(Steps.flat(installed(K3S, null, "", shell(User.ROOT)).fit(list)))
        .isEqualTo(
            "List (etcdctl member list). To get etcdctl, follow \"Before you start\" in"
                + " docs/runbook.md.");
  }

  @ParameterizedTest
  @EnumSource
  void fittingTwiceChangesNothing(InstallationKind kind) {
    Shell shell = shell(User.ROOT, "iptables").connected(List.of("--user", "root"), TLS);
    Installation installation =
        installed(kind, file("/etc/x/manifests/etcd", Syntax.VARIABLES), "etcdctl", shell);

    for (Cause cause : Cause.values()) {
      List<Step> once =
          installation.fit(
              Step.concat(
                  cause.advice("m1"), List.of(ClientPort.block("Block", "m1", "http://m1:2379"))));
      assertThat(installation.fit(once)).as(cause.key()).isEqualTo(once);
    }
  }

  @Test
  void movesBackTheManifestOfAStoppedKubeadmMember() {
    List<Step> start = List.of(Step.start("Start it.", null));
    FlagFile moved = file("/etc/kubernetes/etcd.yaml", Syntax.MANIFEST);

    assertThat(Steps.flat(installed(KUBEADM, moved, "", shell(User.SUDO)).fit(start)))
        .isEqualTo("Start it: `sudo mv /etc/kubernetes/etcd.yaml /etc/kubernetes/manifests/`");
  }

  @Test
  void changesFlagsInAManifest() throws Exception {
    assertThat(
            edited(
                Syntax.MANIFEST,
                "  - command:\n"
                    + "    - etcd\n"
                    + "    - --quota-backend-bytes=8Gi\n"
                    + "    - --bad\n"
                    + "    - --bad-too=1\n"
                    + "    name: etcd\n",
                "--quota-backend-bytes=8000",
                "--bad",
                "--pre-vote=true"))
        .isEqualTo(
            "  - command:\n"
                + "    - etcd\n"
                + "    - --quota-backend-bytes=8000\n"
                + "    - --pre-vote=true\n"
                + "    - --bad-too=1\n"
                + "    name: etcd\n");
  }

  @Test
  void changesFlagsAndVariablesInAnEnvironmentFile() throws Exception {
    assertThat(
            edited(
                Syntax.VARIABLES,
                "DAEMON_ARGS=\"--bad-too=1 --bad 2 --debug\"\nETCD_QUOTA_BACKEND_BYTES=8Gi\n",
                "--quota-backend-bytes=8000",
                "--bad"))
        .isEqualTo("DAEMON_ARGS=\"--bad-too=1  --debug\"\nETCD_QUOTA_BACKEND_BYTES=8000\n");
  }

  @Test
  void changesTheListenUrls() throws Exception {
    String urls = "http://localhost:2379,http://10.0.0.2:2379";
    String flag = "--listen-client-urls=" + urls;

    assertThat(edited(Syntax.VARIABLES, "ETCD_LISTEN_CLIENT_URLS=old\n", flag))
        .isEqualTo("ETCD_LISTEN_CLIENT_URLS=" + urls + "\n");
    assertThat(edited(Syntax.MANIFEST, "- etcd\n- --listen-client-urls=old\n", flag))
        .isEqualTo("- etcd\n- " + flag + "\n");
    assertThat(Flag.of(flag + ",unix://file:0")).isEmpty();
    assertThat(Flag.of("--discovery=" + urls)).isEmpty();
  }

  @Test
  void changesKeysInEtcdsConfigurationFile() throws Exception {
    assertThat(
            edited(Syntax.YAML, "name: m1\nquota-backend-bytes: 0", "--quota-backend-bytes=8000"))
        .isEqualTo("name: m1\nquota-backend-bytes: 8000\n");
  }

  @Test
  void doesNotSetAVariableWhoseFlagIsInTheUnit() {
    FlagFile file =
        new FlagFile(
            new Trusted("/etc/default/etcd"),
            Syntax.VARIABLES,
            "A=b",
            Set.of("quota-backend-bytes"));

    assertThat(Steps.flat(installed(SYSTEMD, file, "", shell(User.SUDO)).fit(List.of(QUOTA))))
        .isEqualTo(
            ASK.formatted("m1", "sudo ")
                + "Raise the quota, so that etcd starts with --quota-backend-bytes=8000: `sudo"
                + " systemctl edit --full etcd && sudo systemctl restart etcd`");
  }

  @Test
  void editsNoFileForAnotherMemberOrWithAnUnusualValue() {
    Installation here =
        installed(KUBEADM, file("/manifests/etcd.yaml", Syntax.MANIFEST), "", shell(User.SUDO));

    assertThat(Steps.flat(here.fit(List.of(QUOTA.on("m2"), QUOTA.withCommand(List.of("--a=b|e"))))))
        .isEqualTo(
            ASK.formatted("m2", "sudo ")
                + "Raise the quota: change etcd's settings on m2, so that etcd starts with"
                + " --quota-backend-bytes=8000. Raise the quota: edit /manifests/etcd.yaml, so that"
                + " etcd starts with --a=b|e.");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          MANIFEST  | - /bin/etcd;- --size=8Gi | --size=8
          MANIFEST  | - etcd;- --size;- 10     | --size
          MANIFEST  | - etcd;- --size 10       | --size
          MANIFEST  | - etcd;- "--size=10"     | --size=8
          VARIABLES | ''                       | --size=8
          VARIABLES | A=b; ETCD_SIZE=1         | --size=8
          VARIABLES | A=b                      | --size
          YAML      | "size": 1                | --size=8
          """)
  void namesTheFileInsteadOfEditingItByHalves(Syntax syntax, String lines, String flag) {
    FlagFile file = new FlagFile(new Trusted("/file"), syntax, lines.replace(';', '\n'), Set.of());

    assertThat(
            Steps.flat(
                installed(SYSTEMD, file, "", shell(User.ROOT))
                    .fit(List.of(QUOTA.withCommand(List.of(flag))))))
        .startsWith(
            ASK.formatted("m1", "") + "Raise the quota: edit /file, so that etcd starts with");
  }

  private static FlagFile file(String path, Syntax syntax) {
    return new FlagFile(new Trusted(path), syntax, "- etcd", Set.of());
  }

  private String edited(Syntax syntax, String before, String... flags) throws Exception {
    Path file = Files.writeString(directory.resolve("settings"), before);
    List<Step> steps =
        installed(
                OTHER,
                new FlagFile(new Trusted(file.toString()), syntax, before, Set.of()),
                "",
                shell(User.ROOT))
            .fit(List.of(Step.changeFlags("Change", "m1", List.of(flags))));
    assertThat(new ProcessBuilder(steps.get(1).command()).inheritIO().start().waitFor()).isZero();
    return Files.readString(file);
  }

  @Test
  void keepsPlaceholdersForAStatefulSetThatOnlyTheMembersName() {
    Installation pods =
        Installation.without(shell(User.ROOT))
            .measuring(null, List.of("http://db-0.db.shop.svc:2379"));

    List<Step> steps = pods.fit(List.of(Step.start("Start it.", "db-1"), QUOTA));

    assertThat(steps)
        .filteredOn(step -> !step.command().contains("can-stop"))
        .hasSize(2)
        .allSatisfy(step ->
            assertThat(step.command())
                .contains("NAMESPACE")
                .noneMatch(word -> word.contains("db")));
    assertThat(pods.fit(steps)).isEqualTo(steps);
  }

  @Test
  void blocksNoPortThatAMemberHasChosen() {
    assertThat(ClientPort.block("Block", "m1", "http://m1:8080").command())
        .noneMatch(word -> word.contains("8080"));
    assertThat(ClientPort.block("Block", "m1", "http://m1:2379").command()).contains("2379");
  }

  @Test
  void refusesAReportedValueForAnotherProgram() {
    assertThatIllegalStateException()
        .isThrownBy(() -> Step.run("Stop", "sudo systemctl stop").reported("m1"));
    assertThatIllegalStateException()
        .isThrownBy(() -> Step.run("Stop", "etcd-probe can-stop && systemctl stop").reported("m1"));
  }

  @ParameterizedTest
  @EnumSource
  void leavesNoIntroductionToAMissingProgram(Cause cause) {
    cause.advice("m1").stream()
        .filter(step -> step.action() == null && !step.command().isEmpty())
        .filter(step -> !step.command().contains(Shell.PROGRAM))
        .flatMap(step -> step.withoutCommand().stream())
        .forEach(step -> assertThat(step.text()).doesNotContainPattern("To [^.]*\\.$|%"));
  }
}
