package io.etcdprobe.cli.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.etcdprobe.cli.common.UsageException;
import io.etcdprobe.fsync.ProbeException;
import io.etcdprobe.watch.client.access.Access;
import io.etcdprobe.watch.client.access.ClientUrl;
import io.etcdprobe.watch.discovery.EtcdFinder;
import io.etcdprobe.watch.discovery.LocalEtcd;
import io.etcdprobe.watch.discovery.LocalMachine;
import io.etcdprobe.watch.trace.Inputs;
import java.io.IOException;
import java.net.URI;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests how etcd is found on a machine, using a fake root directory with a fake /proc. The tests
 * imitate the file layouts of distributions such as kubeadm. {@code Layout} lists where each layout
 * is defined.
 */
class EtcdFinderIT {

  private static final String KUBEADM_PKI = "/etc/kubernetes/pki/etcd/";
  private static final String KUBEADM =
      "etcd --data-dir=/var/lib/etcd"
          + " --listen-client-urls=https://127.0.0.1:2379,https://192.0.2.9:2379"
          + " --cert-file=%1$sserver.crt --key-file=%1$sserver.key --trusted-ca-file=%1$sca.crt"
              .formatted(KUBEADM_PKI);

  /** The ID of a user who owns none of the test's files. */
  private static final int OTHER_UID = 54321;

  @TempDir static Path issued;
  @TempDir Path root;

  @BeforeAll
  static void issueCertificates() throws Exception {
    TestCa ca = new TestCa(issued, "ca");
    ca.issue("both", "serverAuth,clientAuth");
    ca.issue("server", "serverAuth");
    ca.issue("client", "clientAuth");
  }

  @BeforeEach
  void writeOurOwnProcess() throws IOException {
    chmod(root, "rwxr-xr-x");
    write("/proc/self/status", "Uid:\t0\t0\t0\t0\n");
    write("/proc/self/net/dev", "");
    link("/proc/self/ns/user", "user:[1]");
  }

  @Test
  void findsKubeadmMemberAndPrefersKubeadmHealthcheckClientCertificate() throws Exception {
    kubeadmFiles();
    process(50, 0, KUBEADM, "", "/var/lib/etcd");

    LocalEtcd etcd = find();

    assertThat(etcd.summary())
        .isEqualTo(
            "Found etcd (kubeadm) at https://127.0.0.1:2379, data in " + at("/var/lib/etcd"));
    assertThat(etcd.access().trustedCa()).isEqualTo(at(KUBEADM_PKI + "ca.crt"));
    assertThat(etcd.access().key()).isEqualTo(at(KUBEADM_PKI + "healthcheck-client.key"));
    assertThat(etcd.usableWalDirectory()).isEqualTo(at("/var/lib/etcd"));
    assertThat(etcd.logCommand()).contains("/var/log/pods/kube-system_etcd-");
  }

  @Test
  void findsTheMemberInsideK3s() throws Exception {
    String server = "/var/lib/rancher/k3s/server";
    certificate("ca", server + "/tls/etcd/server-ca");
    certificate("both", server + "/tls/etcd/server-client");
    certificate("client", server + "/tls/etcd/client");
    write(
        server + "/db/etcd/config",
        """
        client-transport-security:
          cert-file: %1$s/tls/etcd/server-client.crt
          key-file: %1$s/tls/etcd/server-client.key
          trusted-ca-file: %1$s/tls/etcd/server-ca.crt
        election-timeout: 5000
        heartbeat-interval: 500
        listen-client-urls: https://127.0.0.1:2379,https://192.0.2.9:2379
        """
            .formatted(server));
    process(50, 0, "/usr/local/bin/k3s server", "", server + "/db/etcd");
    process(51, 0, "/usr/local/bin/k3s kubectl", "", "");

    LocalEtcd etcd = find();

    assertThat(etcd.distribution()).isEqualTo("k3s");
    assertThat(etcd.access().certificate()).isEqualTo(at(server + "/tls/etcd/client.crt"));
    assertThat(Objects.requireNonNull(etcd.timing()).election()).isEqualTo(Duration.ofSeconds(5));
  }

  @Test
  void findsK0s() throws Exception {
    certificate("ca", "/var/lib/k0s/pki/etcd/ca");
    certificate("both", "/var/lib/k0s/pki/etcd/server");
    String line =
        KUBEADM.replace("/etc/kubernetes", "/var/lib/k0s").replace("lib/etcd", "lib/k0s/etcd");
    process(50, 0, "/var/lib/k0s/bin/" + line, "", "/var/lib/k0s/etcd");

    assertThat(find().distribution()).isEqualTo("k0s");
    assertThat(find().access().key()).isEqualTo(at("/var/lib/k0s/pki/etcd/server.key"));
  }

  @Test
  void recognizesKubesprayByEnvironmentVariablesOfEtcdProcess() throws Exception {
    Files.copy(issued.resolve("ca.crt"), prepared("/etc/ssl/etcd/ssl/ca.pem"));
    Files.copy(issued.resolve("both.crt"), at("/etc/ssl/etcd/ssl/member-n1.pem"));
    Files.copy(issued.resolve("both.key"), at("/etc/ssl/etcd/ssl/member-n1-key.pem"));
    process(
        50,
        0,
        "/usr/local/bin/etcd",
        "ETCD_LISTEN_CLIENT_URLS=https://192.0.2.9:2379,https://127.0.0.1:2379"
            + " ETCD_TRUSTED_CA_FILE=/etc/ssl/etcd/ssl/ca.pem"
            + " ETCD_CERT_FILE=/etc/ssl/etcd/ssl/member-n1.pem"
            + " ETCD_KEY_FILE=/etc/ssl/etcd/ssl/member-n1-key.pem",
        "/var/lib/etcd");

    LocalEtcd etcd = find();

    assertThat(etcd.distribution()).isEqualTo("kubespray");
    assertThat(etcd.endpoint()).hasToString("https://127.0.0.1:2379");
    assertThat(etcd.access().key()).isEqualTo(at("/etc/ssl/etcd/ssl/member-n1-key.pem"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"/tmp/scratch", "/var/lib/etcd/default"})
  void doesNotTakeAScratchEtcdOrDebiansForTheStoppedMember(String data) throws Exception {
    kubeadmFiles();
    Files.createDirectories(at("/var/lib/etcd/member"));
    process(50, 0, "etcd --data-dir=" + data, "", data);

    assertThatThrownBy(this::find)
        .hasMessageStartingWith("etcd (kubeadm) is stopped, and another etcd runs here.");
  }

  @Test
  void findsOpenShiftMemberThroughPodVolumeMountsAndIgnoresGrpcProxy() throws Exception {
    String pod = "/etc/kubernetes/static-pod-certs";
    String host = "/etc/kubernetes/static-pod-resources/etcd-certs";
    certificate("ca", host + "/ca-bundle");
    certificate("server", host + "/etcd-serving-m0");
    certificate("both", host + "/etcd-peer-m0");
    process(
        50,
        0,
        ("etcd --listen-client-urls=https://0.0.0.0:2379,unixs://192.0.2.9:0"
                + " --cert-file=%1$s/etcd-serving-m0.crt --key-file=%1$s/etcd-serving-m0.key"
                + " --peer-cert-file=%1$s/etcd-peer-m0.crt --peer-key-file=%1$s/etcd-peer-m0.key"
                + " --trusted-ca-file=%1$s/ca-bundle.crt")
            .formatted(pod),
        "",
        "/var/lib/etcd");
    process(51, 0, "etcd grpc-proxy start --endpoints https://192.0.2.9:9978", "", "");
    Files.delete(at("/proc/50/root"));
    link("/proc/50/root" + pod, at(host).toString());
    write("/proc/50/mountinfo", "9 8 8:4 /ostree" + host + " " + pod + " rw - xfs /dev/sda4 rw\n");
    write("/proc/self/mountinfo", "2 1 8:4 /ostree/etc /etc rw - xfs /dev/sda4 rw\n");

    LocalEtcd etcd = find();

    assertThat(etcd.distribution()).isEqualTo("OpenShift");
    assertThat(etcd.endpoint()).hasToString("https://127.0.0.1:2379");
    assertThat(etcd.access().key()).isEqualTo(at(host + "/etcd-peer-m0.key"));
  }

  @Test
  void findsEtcdOfRedHatPackage() throws Exception {
    String data = "/var/lib/etcd/default.etcd";
    process(50, 0, "/usr/bin/etcd", "ETCD_LISTEN_CLIENT_URLS=http://localhost:2379", data);

    assertThat(find())
        .returns("Red Hat package", LocalEtcd::distribution)
        .returns(URI.create("http://localhost:2379"), LocalEtcd::endpoint)
        .returns("journalctl -u etcd -n 50", LocalEtcd::logCommand);
  }

  @Test
  void findsDockerContainerAtItsContainerIp() throws Exception {
    container(50);

    assertThat(find())
        .returns("Docker", LocalEtcd::distribution)
        .returns(URI.create("http://172.17.0.2:2379"), LocalEtcd::endpoint)
        .returns("docker logs --tail 50 abababababab", LocalEtcd::logCommand);
  }

  @ParameterizedTest
  @CsvSource({
    "kubeadm, /etc/kubernetes/pki/etcd/ca.crt, /var/lib/etcd",
    "RKE2, /var/lib/rancher/rke2/server/token, /var/lib/rancher/rke2/server/db/etcd",
    "k0s, /var/lib/k0s/pki/etcd/ca.crt, /var/lib/k0s/etcd",
    "kubespray, /etc/etcd.env, /var/lib/etcd",
    "Red Hat package, /etc/etcd/etcd.conf, /var/lib/etcd/default.etcd",
    "Debian package, /etc/default/etcd, /var/lib/etcd/default"
  })
  void findsStoppedMemberOnlyIfItsDataDirectoryExists(String name, String file, String data)
      throws Exception {
    write(file, "");
    assertThat(new EtcdFinder(root).only()).isNull();
    assertThat(new EtcdFinder(root).futureDataDirectory()).isEqualTo(at(data));

    Files.createDirectories(at(data + "/member"));

    assertThat(find())
        .returns(name, LocalEtcd::distribution)
        .returns(false, LocalEtcd::running)
        .returns(at(data), LocalEtcd::dataDirectory);
  }

  @Test
  void findsStoppedMemberWhoseDirectoryOnlyItsUnitNames() throws Exception {
    write("/etc/systemd/system/etcd.service", "ExecStart=/opt/etcd --data-dir=/data/etcd\n");
    Files.createDirectories(at("/data/etcd/member"));

    assertThat(find())
        .returns(false, LocalEtcd::running)
        .returns(at("/data/etcd"), LocalEtcd::dataDirectory);
  }

  @Test
  void findsCrashedMemberEvenIfAnUnrelatedEtcdRunsInAContainer() throws Exception {
    kubeadmFiles();
    write(
        "/etc/kubernetes/manifests/etcd.yaml",
        "    - etcd\n    - --data-dir=/mnt/etcd\n    - --listen-client-urls=https://127.0.0.1:1\n");
    Files.createDirectories(at("/mnt/etcd/member"));
    container(60);

    assertThat(find().summary())
        .isEqualTo("Found etcd (kubeadm), not running, data in " + at("/mnt/etcd"));
    assertThat(find().logCommand()).as("without a pod").isEqualTo("journalctl -u kubelet -n 50");
    write("/var/log/pods/kube-system_etcd-n1_5f3a/etcd/0.log", "");
    assertThat(find().logCommand()).startsWith("sh -c 'tail -n 50 /var/log/pods/kube-system_etcd-");
  }

  @Test
  void failsAndListsTheEndpointsWhenSeveralMembersAreRunning() throws Exception {
    process(50, 0, "etcd --listen-client-urls=http://127.0.0.1:22379", "", "/a");
    process(51, 0, "etcd --listen-client-urls=http://127.0.0.1:12379", "", "/b");
    process(52, OTHER_UID, "etcd --listen-client-urls=http://127.0.0.1:32379", "", "/c");

    assertThatThrownBy(this::find)
        .hasMessage(
            "2 etcd processes are running on this machine. Choose one with --endpoints:"
                + " http://127.0.0.1:12379, http://127.0.0.1:22379");
  }

  @Test
  void suggestsSudoWhenProcessCannotBeInspected() throws Exception {
    process(50, 0, KUBEADM, "", "");
    Files.delete(at("/proc/50/exe"));
    Files.delete(at("/proc/50/environ"));

    assertThatThrownBy(this::find)
        .hasMessageStartingWith("etcd (kubeadm) at 127.0.0.1:2379 requires TLS")
        .hasMessageEndingWith("Run with sudo, or pass --cacert, --cert and --key.");
  }

  @Test
  void rejectsKeyThatEtcdProcessOwnerCannotRead() throws Exception {
    kubeadmFiles();
    etcdAccount();
    listener(OTHER_UID);
    process(50, OTHER_UID, KUBEADM, "", "/var/lib/etcd");
    assertThatThrownBy(this::find).hasMessageContaining("none of its own can be used");

    Path key = chmod(at(KUBEADM_PKI + "server.key"), "rw-r--r--");
    chmod(at(KUBEADM_PKI), "rwx------");
    assertThatThrownBy(this::find)
        .as("the key's directory is not accessible")
        .isInstanceOf(ProbeException.class);

    chmod(at(KUBEADM_PKI), "rwxrwxrwx");
    Access access = find().access();
    assertThat(access.key()).isEqualTo(key);
    access.opener().open(key).close();

    Files.delete(key);
    Files.createSymbolicLink(key, at(KUBEADM_PKI + "healthcheck-client.key"));
    assertThatThrownBy(() -> access.opener().open(key).close())
        .as("a link that replaces the key later")
        .isInstanceOf(AccessDeniedException.class);
  }

  @Test
  void picksDirectoryThatEtcdUserCanWriteToButCannotReplaceWithASymlink() throws Exception {
    etcdAccount();
    process(50, OTHER_UID, "etcd", "", "/srv/home/data");
    listener(OTHER_UID);
    assertThat(find().usableWalDirectory()).isNull();

    chmod(at("/srv/home"), "rwxrwxrwx");
    chmod(at("/srv/home/data"), "rwxrwxrwx");

    assertThat(
            Files.isSameFile(Objects.requireNonNull(find().usableWalDirectory()), at("/srv/home")))
        .isTrue();
  }

  @Test
  void ignoresASetuidProgramThatIsNamedEtcd() throws Exception {
    kubeadmFiles();
    process(50, 0, KUBEADM, "", "");
    Files.delete(at("/proc/50/exe"));
    link("/proc/50/exe", "/nowhere/su");

    assertThat(new EtcdFinder(root).only()).isNull();
  }

  @Test
  void rejectsClientUrlOfAnotherMachine() throws Exception {
    process(50, 0, "etcd --listen-client-urls=http://192.0.2.9:2379", "", "/a");

    assertThatThrownBy(this::find).hasMessageContaining("no reachable client URL");
  }

  @Test
  void prefersExplicitOptionsOverDiscoveredValues() throws Exception {
    kubeadmFiles();
    process(50, 0, KUBEADM, "", "/var/lib/etcd");

    Access ownCa = complete(Map.of(ClusterOptions.CACERT, "/my/ca")).access();
    ClusterOptions local = complete(Map.of(ClusterOptions.ENDPOINTS, "localhost:2379"));
    ClusterOptions other = complete(Map.of(ClusterOptions.ENDPOINTS, "https://192.0.2.77:2379"));

    assertThat(ownCa.trustedCa()).isEqualTo(Path.of("/my/ca"));
    assertThat(ownCa.key()).isEqualTo(at(KUBEADM_PKI + "healthcheck-client.key"));
    assertThat(local.endpoints()).containsExactly(URI.create("https://localhost:2379"));
    assertThat(local.access().key()).isEqualTo(ownCa.key());
    assertThat(other.access().key()).as("not known to be a member").isNull();
  }

  @Test
  void doesNotSendPasswordToDiscoveredMemberWithoutTls() throws Exception {
    process(50, 0, "etcd", "", "/a");

    assertThatThrownBy(() -> complete(Map.of(ClusterOptions.USER, "me")))
        .hasMessageContaining("the password was not sent");
  }

  @ParameterizedTest
  @CsvSource({
    "0, /user.slice/user-0.slice/session-1.scope, true",
    "33, /system.slice/apache2.service, false",
    "54321, /system.slice/etcd.service, true",
    "54321, /system.slice/cron.service, false",
    "54321, /user.slice/user-54321.slice/0::/system.slice/etcd.service, false"
  })
  void trustsOnlyProcessesThatAnAdministratorSetUp(int uid, String cgroup, boolean trusted)
      throws Exception {
    process(50, uid, "etcd", "", "/a");
    write("/proc/50/cgroup", "0::" + cgroup + "\n");
    listener(uid);

    assertThat(find().ofNode()).isEqualTo(trusted);
  }

  @Test
  void ignoresAnotherUsersProcessThatOnlyClaimsAnEndpoint() throws Exception {
    process(50, OTHER_UID, "etcd --unsafe-no-fsync", "", "/a");
    listener(0);

    assertThat(new EtcdFinder(root).only()).isNull();
    assertThat(new EtcdFinder(root).at(ClientUrl.of("http://127.0.0.1:2379"))).isNull();
  }

  @Test
  void findsTheMemberAmongManyLargeProcessesOfAnotherUser() throws Exception {
    for (int pid = 100; pid < 300; pid++) {
      process(pid, pid == 200 ? 0 : OTHER_UID, "etcd --name=" + "x".repeat(30_000), "", "/" + pid);
    }

    assertThat(find().dataDirectory()).isEqualTo(at("/200"));

    Files.delete(at("/proc/200/cmdline"));
    assertThatThrownBy(this::find).hasMessageStartingWith("many etcd processes");
  }

  @Test
  void refusesAnotherUsersServerAtThePortOfTheStoppedMember() throws Exception {
    Files.createDirectories(at("/var/lib/etcd/member"));
    listener(OTHER_UID);

    assertThatThrownBy(this::find).hasMessageContaining("user 54321 listens at localhost:2379");
  }

  @Test
  void sendsNoCredentialsToADiscoveredContainer() throws Exception {
    container(50);

    for (Setting<?> credential : List.of(ClusterOptions.USER, ClusterOptions.CERT)) {
      assertThatThrownBy(() -> complete(Map.of(credential, "mine")))
          .hasMessageContaining("your credentials were not sent");
    }
  }

  @Test
  void resolvesLinksOfAContainerInsideItsOwnRoot() throws Exception {
    kubeadmFiles();
    container(50);
    write(
        "/proc/50/cmdline",
        "etcd\0--listen-client-urls=https://0.0.0.0:2379\0--trusted-ca-file=/ca.crt\0");
    Files.delete(at("/proc/50/root"));
    certificate("ca", "/proc/50/root/ca");
    for (String type : List.of(".crt", ".key")) {
      link("/proc/50/root/client" + type, at(KUBEADM_PKI + "healthcheck-client" + type).toString());
    }

    assertThatThrownBy(this::find).hasMessageContaining("none of its own can be used");
  }

  @Test
  void sidecarFollowsOnlyItsOwnMemberToANewEndpoint() throws Exception {
    process(50, 0, "etcd --listen-client-urls=http://127.0.0.1:1001", "", "/a");
    LocalEtcd followed = find();
    Files.delete(at("/proc/50/cmdline"));

    process(51, 0, "etcd --listen-client-urls=http://127.0.0.1:1002", "", "/b");
    assertThat(sidecarEndpoints(followed)).containsExactly(followed.endpoint());

    process(52, 0, "etcd --listen-client-urls=http://127.0.0.1:1003", "", "/a");
    assertThat(sidecarEndpoints(followed)).containsExactly(URI.create("http://127.0.0.1:1003"));
  }

  private List<URI> sidecarEndpoints(LocalEtcd followed) throws Exception {
    return TargetFinder.forSidecar(
            Settings.of(null, Map.of(), Map.of()),
            followed,
            new LocalMachine(new EtcdFinder(root), Inputs.LIVE))
        .settings()
        .endpoints();
  }

  private ClusterOptions complete(Map<Setting<?>, String> options) throws Exception {
    return ClusterOptions.of(target(options).settings());
  }

  private Target target(Map<Setting<?>, String> options) throws ProbeException {
    try {
      return TargetFinder.forCommand(
          Settings.of(null, Map.of(), options),
          new LocalMachine(new EtcdFinder(root), Inputs.LIVE));
    } catch (UsageException invalid) {
      throw new AssertionError(invalid);
    }
  }

  private LocalEtcd find() throws ProbeException {
    return Objects.requireNonNull(target(Map.of()).local());
  }

  private void etcdAccount() throws IOException {
    write("/etc/passwd", "etcd:x:%d:1::/:/bin/false\n".formatted(OTHER_UID));
  }

  /** Adds a user's socket that listens at 127.0.0.1:2379. */
  private void listener(int uid) throws IOException {
    write(
        "/proc/self/net/tcp",
        "header\n 0: 0100007F:094B 00000000:0000 0A 0:0 0:0 0 %d 0 1\n".formatted(uid));
  }

  private void kubeadmFiles() throws IOException {
    certificate("ca", KUBEADM_PKI + "ca");
    certificate("both", KUBEADM_PKI + "server");
    certificate("client", KUBEADM_PKI + "healthcheck-client");
  }

  private void container(int pid) throws IOException {
    process(pid, 0, "etcd --listen-client-urls http://0.0.0.0:2379", "", "/etcd-data");
    Files.delete(at("/proc/" + pid + "/net/dev"));
    write("/proc/" + pid + "/net/dev", "");
    write("/proc/" + pid + "/cgroup", "0::/system.slice/docker-" + "ab".repeat(32) + ".scope\n");
    write(
        "/proc/" + pid + "/net/fib_trie",
        """
              |-- 127.0.0.1
                 /32 host LOCAL
              |-- 172.17.0.0
                 /16 link UNICAST
              |-- 172.17.0.2
                 /32 host LOCAL
        """);
  }

  /**
   * Writes the /proc entry of a fake process. The process uses the test's root directory as its
   * own.
   *
   * @param data the data directory in which the process has a database open, or empty for a process
   *     without a database
   */
  private void process(int pid, int uid, String line, String environment, String data)
      throws IOException {
    String process = "/proc/" + pid;
    List<String> words = List.of(line.split(" ", -1));
    write(process + "/cmdline", String.join("\0", words) + "\0");
    write(process + "/environ", environment.replace(' ', '\0'));
    write(process + "/status", "Uid:\t%1$d\t%1$d\nGid:\t%1$d\t%1$d\nGroups:\t\n".formatted(uid));
    link(process + "/exe", "/nowhere/" + words.getFirst());
    link(process + "/root", root.toString());
    link(process + "/net/dev", at("/proc/self/net/dev").toString());
    if (!data.isEmpty()) {
      Files.createDirectories(at(data + "/member/wal"));
      link(process + "/fd/8", data + "/member/snap/db");
      link(
          process + "/fd/9",
          data + "/member/wal/" + "0".repeat(16) + "-" + "0".repeat(16) + ".wal");
    }
  }

  private void certificate(String name, String file) throws IOException {
    chmod(Files.copy(issued.resolve(name + ".crt"), prepared(file + ".crt")), "rw-r--r--");
    chmod(Files.copy(issued.resolve(name + ".key"), at(file + ".key")), "rw-------");
  }

  private void write(String file, String text) throws IOException {
    Files.writeString(prepared(file), text);
  }

  private void link(String file, String target) throws IOException {
    Files.createSymbolicLink(prepared(file), Path.of(target));
  }

  /** Creates the parent directory of a file, and returns the file's path. */
  private Path prepared(String file) throws IOException {
    Files.createDirectories(at(file.substring(0, file.lastIndexOf('/'))));
    return at(file);
  }

  private Path at(String file) {
    return Path.of(root + file);
  }

  private static Path chmod(Path file, String mode) throws IOException {
    return Files.setPosixFilePermissions(file, PosixFilePermissions.fromString(mode));
  }

  @ParameterizedTest
  @CsvSource({
    "0::/system.slice/etcd.service, etcd",
    "0::/kubepods/burstable/pod1/c1, etcd (kubeadm)"
  })
  void callsAMemberWithItsOwnCertificateDirectoryKubeadmOnlyInAPod(String cgroup, String name)
      throws Exception {
    certificate("ca", "/etc/etcd/ca");
    certificate("both", "/etc/etcd/server");
    process(50, 0, KUBEADM.replace(KUBEADM_PKI, "/etc/etcd/"), "", "/var/lib/etcd");
    write("/proc/50/cgroup", cgroup + "\n");

    assertThat(find().name()).isEqualTo(name);
  }
}
