package io.etcdprobe.lab.runbook;

import static io.etcdprobe.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.lab.deploy.Tool;
import io.etcdprobe.lab.path.Namespaces;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A host with a real etcd member, and a root shell to paste the runbook's blocks into.
 *
 * <p>It has its own network, processes, {@code /var} and {@code /etc/default}. The data directory
 * is a mount point, belongs to an ordinary user, and contains a sidecar's directory. As with
 * kubeadm, the first member lists only itself, so it starts a cluster of its own if it has no data.
 */
final class Node {

  /** Mounts the node's directories, then restarts etcd whenever it exits, like Restart=always. */
  private static final String INIT =
      """
      mount --bind "$1" /var
      mkdir -p /var/bin /var/default /var/lib/etcd/etcd-probe /var/lib/fast
      mount --bind "$2" /var/bin
      mount --bind /var/default /etc/default
      echo 'hosts: files' >/var/nsswitch.conf
      mount --bind /var/nsswitch.conf /etc/nsswitch.conf
      mount --bind /var/lib/etcd /var/lib/etcd
      chmod 755 /var /var/lib
      chown 111:111 /var/lib/etcd /var/lib/fast
      touch /var/booted
      while sleep 0.2; do
        flock /var/running sh -ac 'test -e /var/enabled && . /etc/default/etcd && echo $$ >/var/pid &&
          exec setpriv --reuid=111 --regid=111 --clear-groups /var/bin/etcd' || rm -f /var/pid
      done
      """;

  private static final String SYSTEMCTL =
      """
      systemctl() {
        case $1 in
          enable) touch /var/enabled ;;
          disable) rm -f /var/enabled; until flock -w 0.5 /var/running true; do kill $(cat /var/pid) || true; done ;;
          is-active) test -e /var/enabled && echo active || { echo inactive; return 3; } ;;
        esac
      }
      """;

  private static final String SETTINGS =
      """
      ETCD_NAME=m%1$d
      ETCD_DATA_DIR=/var/lib/etcd
      ETCD_WAL_DIR=%2$s
      ETCD_LISTEN_CLIENT_URLS=http://0.0.0.0:2379
      ETCD_ADVERTISE_CLIENT_URLS=http://10.99.%1$d.2:2379
      ETCD_LISTEN_PEER_URLS=http://10.99.%1$d.2:2380
      ETCD_INITIAL_ADVERTISE_PEER_URLS=http://10.99.%1$d.2:2380
      ETCD_INITIAL_CLUSTER=m1=http://10.99.1.2:2380,m2=http://10.99.2.2:2380,m3=http://10.99.3.2:2380
      """;

  private final Map<String, String> placeholders = new HashMap<>();
  private final long init;

  /**
   * Starts member 1, 2 or 3.
   *
   * @param programs the directory with etcd, etcdctl and etcdutl
   * @param wal the separate WAL directory, or an empty string
   */
  Node(Namespaces network, Path directory, Path programs, int number, String wal) throws Exception {
    Path files = Files.createDirectories(directory.resolve("m" + number));
    Process process =
        network.start(
            "abc".substring(number - 1, number),
            files.resolve("etcd.log"),
            List.of(
                "unshare",
                "--pid",
                "--mount-proc",
                "--kill-child",
                "sh",
                "-ec",
                INIT,
                "init",
                files.toString(),
                programs.toString()));
    await("the node has booted").until(() -> Files.exists(files.resolve("booted")));
    init = process.children().findFirst().orElseThrow().pid();
    Files.writeString(files.resolve("default/etcd"), SETTINGS.formatted(number, wal));
    fill("=MEMBER", "=m" + number);
    fill("https://ADDRESS:", "http://10.99.%d.2:".formatted(number));
    fill("WAL= ", "WAL=" + wal + " ");
    fill(
        "https://ADDRESS2:2379,https://ADDRESS3:2379",
        IntStream.rangeClosed(1, 3)
            .filter(other -> other != number)
            .mapToObj("http://10.99.%d.2:2379"::formatted)
            .collect(Collectors.joining(",")));
    run("start_etcd");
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
        SYSTEMCTL
            + block("This member")
            + block("For systemd")
            + block("Functions")
            + commands
            + "\nstatus=$?; printf prompt; exit $status";
    Tool.Result result =
        Tool.run(
            "nsenter",
            "--target=" + init,
            "--mount",
            "--net",
            "--pid",
            "env",
            "-i",
            "PATH=/var/bin:%s/bin:%s".formatted(Tool.distribution(), System.getenv("PATH")),
            "ETCDCTL_ENDPOINTS=http://127.0.0.1:2379,http://localhost:2379",
            "bash",
            "-c",
            script);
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

  /** Kills etcd, and keeps it down. */
  void crash() throws Exception {
    run("rm /var/enabled; kill -KILL $(cat /var/pid); flock /var/running true");
  }
}
