package io.etcdprobe.lab.runbook;

import static io.etcdprobe.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.lab.deploy.Tool;
import io.etcdprobe.lab.path.Namespaces;
import io.etcdprobe.testing.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A host with a real etcd member, and a root shell to paste the runbook's blocks into.
 *
 * <p>It has its own network, processes, files and systemd. The data directory is a mount point,
 * belongs to an ordinary user, and contains a sidecar's directory.
 */
final class Node implements AutoCloseable {

  private static final Path SCRIPTS = Path.of("e2e").toAbsolutePath();

  private static final String INSTALL =
      """
      mkdir -p /var/bin /var/lib/etcd/etcd-probe /var/lib/fast
      mount --bind "$0" /var/bin
      mount --bind /var/default /etc/default
      mount --bind /var/lib/etcd /var/lib/etcd
      chmod 755 /var /var/lib
      chown 111:111 /var/lib/etcd /var/lib/fast
      sed -i '/^etcd:/d; /:x:111:/d' /etc/passwd /etc/group
      echo etcd:x:111:111::/:/bin/false >>/etc/passwd
      echo etcd:x:111: >>/etc/group
      cat >/lib/systemd/system/etcd.service <<END
      [Service]
      Type=notify
      User=etcd
      EnvironmentFile=-/etc/default/%p
      ExecStart=/var/bin/etcd
      Restart=on-abnormal
      [Install]
      WantedBy=node.target
      END
      """;

  private static final String SETTINGS =
      """
      ETCD_NAME=m%1$d
      ETCD_DATA_DIR=/var/lib/etcd
      ETCD_LISTEN_CLIENT_URLS=%2$s://0.0.0.0:2379
      ETCD_ADVERTISE_CLIENT_URLS=%2$s://10.99.%1$d.2:2379
      ETCD_LISTEN_PEER_URLS=%2$s://10.99.%1$d.2:2380
      ETCD_INITIAL_ADVERTISE_PEER_URLS=%2$s://10.99.%1$d.2:2380
      ETCD_INITIAL_CLUSTER=m1=%2$s://10.99.1.2:2380,m2=%2$s://10.99.2.2:2380,m3=%2$s://10.99.3.2:2380
      """;

  /** Runs its arguments as root on the node, with the variables that a user of etcdctl has set. */
  private static final String LOGIN =
      """
      #!/bin/sh
      exec nsenter --target=%d --mount --net --pid --uts --cgroup env -i PATH=/var/bin:%s/bin:%s \\
        ETCDCTL_API=3 ETCDCTL_ENDPOINTS=%s://127.0.0.1:2379 %s "$@"
      """;

  private static final String CERTIFICATES =
      "ETCDCTL_CACERT=/var/pki/etcd/ca.crt ETCDCTL_CERT=/var/pki/etcd/healthcheck-client.crt"
          + " ETCDCTL_KEY=/var/pki/etcd/healthcheck-client.key";

  private final Map<String, String> placeholders = new HashMap<>();
  private final String cgroup;
  private final Process process;
  private final Path files;
  private final Path login;
  private final String scheme;

  /**
   * Boots node 1, 2 or 3, without starting etcd. Writes {@code logins/NAME} for lab/e2e/follow.
   *
   * @param programs the directory with etcd, etcdctl and etcdutl
   * @param tls whether the URLs use TLS. The caller provides the certificates in /var/pki/etcd
   */
  Node(Namespaces network, Path directory, Path programs, int number, boolean tls)
      throws Exception {
    files = Files.createDirectories(directory.resolve("m" + number));
    scheme = tls ? "https" : "http";
    cgroup = directory.getFileName() + "-m" + number;
    String etcd = programs.toRealPath().toString();
    process =
        network.start(
            "abc".substring(number - 1, number),
            files.resolve("init.log"),
            List.of(
                SCRIPTS + "/systemd",
                "boot",
                cgroup,
                files.toString(),
                etcd,
                Tool.distribution().toString()));
    await("the node has booted")
        .until(() ->
            process
                .children()
                .anyMatch(child ->
                    Files.exists(
                            Path.of("/proc/" + child.pid(), "root/etc/systemd/system/node.target"))
                        && Files.exists(
                            Path.of("/proc/" + child.pid(), "root/run/systemd/journal/stdout"))));
    long init = process.children().findFirst().orElseThrow().pid();
    login = directory.resolve("logins/m" + number);
    install(
        login,
        LOGIN.formatted(
            init, Tool.distribution(), System.getenv("PATH"), scheme, tls ? CERTIFICATES : ""));
    Files.createDirectory(files.resolve("default"));
    Programs.run(new ProcessBuilder(login.toString(), "sh", "-ec", INSTALL, etcd));
    Files.writeString(files.resolve("default/etcd"), SETTINGS.formatted(number, scheme));
    fill("=MEMBER", "=m" + number);
    fill("https://ADDRESS:", "%s://10.99.%d.2:".formatted(scheme, number));
    fill(
        "https://ADDRESS2:2379,https://ADDRESS3:2379",
        IntStream.rangeClosed(1, 3)
            .filter(other -> other != number)
            .mapToObj(other -> "%s://10.99.%d.2:2379".formatted(scheme, other))
            .collect(Collectors.joining(",")));
  }

  private static void install(Path program, String script) throws Exception {
    // If this process wrote the file, a concurrent fork could keep it open, and it would not run.
    Tool.run(
        "sh", "-c", "printf %s \"$1\" | install -D /dev/stdin \"$0\"", program.toString(), script);
  }

  /** Returns the directory that the node sees as /var. */
  Path files() {
    return files;
  }

  /** Adds a line to etcd's settings, which applies at the next start. */
  void configure(String setting) throws IOException {
    Files.writeString(files.resolve("default/etcd"), setting + "\n", StandardOpenOption.APPEND);
  }

  /** Sets the text that replaces a placeholder in the runbook's blocks. */
  void fill(String placeholder, String value) {
    placeholders.put(placeholder, value);
  }

  /** Returns the runbook's code block whose first line is a comment that starts with the title. */
  String block(String title) throws IOException {
    String runbook = Files.readString(Path.of("../docs/runbook.md"));
    int start = runbook.indexOf("\n# " + title);
    assertThat(start).as("the block '%s' in the runbook", title).isPositive();
    String text = runbook.substring(start, runbook.indexOf("```", start));
    for (Map.Entry<String, String> each : placeholders.entrySet()) {
      text = text.replace(each.getKey(), each.getValue());
    }
    return text;
  }

  /** Runs commands in a new, prepared shell, and asserts that they do not exit that shell. */
  Tool.Result attempt(String commands) throws Exception {
    String script =
        "ETCDCTL_ENDPOINTS+=,%s://localhost:2379".formatted(scheme)
            + block("This member")
            + block("For systemd")
            + block("Functions")
            + commands
            + "\nstatus=$?; printf prompt; exit $status";
    Tool.Result result = Tool.run(login.toString(), "bash", "-c", script);
    assertThat(result.output()).endsWith("prompt");
    return new Tool.Result(result.status(), result.output().replaceFirst("prompt$", "").strip());
  }

  /** Runs commands that must succeed, and returns their output. */
  String run(String commands) throws Exception {
    Tool.Result result = attempt(commands);
    assertThat(result.status()).as("%s%n%s", commands, result.output()).isZero();
    return result.output();
  }

  /** Waits until the commands succeed. */
  void eventually(String commands) {
    await(commands).untilAsserted(() -> run(commands));
  }

  /** Runs a step of the runbook that must succeed, and returns its output. */
  String step(String title) throws Exception {
    return run(block(title));
  }

  /** Runs a step of the runbook that must fail for the given reason. */
  void refuses(String title, String reason) throws Exception {
    Tool.Result result = attempt(block(title));
    assertThat(result.output()).contains(reason, "FAILED");
    assertThat(result.status()).isNotZero();
  }

  /**
   * Installs and starts the service from examples/systemd. It runs the distribution where it was
   * built, because /opt/etcd-probe can already exist, for example as this clone.
   */
  void startSidecar() throws Exception {
    for (String file : List.of("etcd-probe.service", "probe.yaml")) {
      String example = Files.readString(Path.of("../examples/systemd", file));
      Files.writeString(
          files().resolve(file), example.replace("/opt/etcd-probe/", Tool.distribution() + "/"));
    }
    run(
        "cp /var/etcd-probe.service /etc/systemd/system && install -Dt /etc/etcd-probe"
            + " /var/probe.yaml && systemctl start etcd-probe");
  }

  /** Kills etcd, and keeps it down. */
  void crash() throws Exception {
    run(
        """
        drop_in=/run/systemd/system/etcd.service.d/crash.conf
        { echo [Service]; echo KillSignal=SIGKILL; } | install -Dm 644 /dev/stdin $drop_in &&
          stop_etcd && rm $drop_in && systemctl daemon-reload\
        """);
  }

  /** Mounts a loop device as the data directory. The device goes away with the node. */
  void mountData(String device) throws Exception {
    run(
        """
        mknod %1$s b $(tr : ' ' </sys/block/$(basename %1$s)/dev) && mount %1$s /var/lib/etcd
        losetup --detach %1$s && chown 111 /var/lib/etcd/lost+found /var/lib/etcd\
        """
            .formatted(device));
  }

  /** Runs check, pastes its steps, and returns the screens. See lab/e2e/follow. */
  String follow(String facts) throws Exception {
    String screens =
        Programs.run(
            new ProcessBuilder(
                SCRIPTS + "/follow",
                String.valueOf(login.getParent()),
                String.valueOf(login.getFileName()),
                facts),
            Duration.ofMinutes(10));
    System.out.print(screens);
    return screens;
  }

  @Override
  public void close() {
    process.destroyForcibly();
    await("the node's cgroups are gone")
        .until(() -> Tool.run(SCRIPTS + "/systemd", "remove", cgroup).status() == 0);
  }
}
