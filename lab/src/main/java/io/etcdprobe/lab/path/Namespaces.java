package io.etcdprobe.lab.path;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Creates hosts and a router between them, each in its own network namespace:
 *
 * <pre>
 * a (10.99.1.2, fd99:1::2) -- router -- b (10.99.2.2, fd99:2::2)
 * </pre>
 *
 * <p>Closing this object kills the processes in the namespaces and deletes the namespaces.
 */
public final class Namespaces implements AutoCloseable {

  private static final AtomicInteger NUMBERS = new AtomicInteger();

  private final String prefix =
      "ep" + ProcessHandle.current().pid() + "-" + NUMBERS.incrementAndGet();
  private final List<Process> processes = new ArrayList<>();
  private final List<String> names = new ArrayList<>();

  /** Creates two hosts named a and b, and a router named r. */
  public Namespaces() throws IOException, InterruptedException {
    this("a", "b");
  }

  /**
   * Creates the given hosts and a router named r.
   *
   * @param hosts the host names, each a single letter other than r. The first host is in subnet 1,
   *     the second in subnet 2, and so on.
   */
  public Namespaces(String... hosts) throws IOException, InterruptedException {
    names.addAll(List.of(hosts));
    names.add("r");
    try {
      for (String name : names) {
        command("ip", "netns", "add", prefix + name);
        in(name, "ip link set lo up");
      }
      in("r", "echo 1 >/proc/sys/net/ipv4/ip_forward");
      in("r", "echo 1 >/proc/sys/net/ipv6/conf/all/forwarding");
      for (int i = 0; i < hosts.length; i++) {
        join(hosts[i], i + 1);
      }
      in(
          "r",
          "nft 'add table inet paths; add chain inet paths through"
              + " { type filter hook forward priority 0; }'");
    } catch (IOException | InterruptedException | RuntimeException failed) {
      close();
      throw failed;
    }
  }

  private void join(String name, int net) throws IOException, InterruptedException {
    command(
        "ip",
        "link",
        "add",
        "eth0",
        "netns",
        prefix + name,
        "type",
        "veth",
        "peer",
        "name",
        "to" + name,
        "netns",
        prefix + "r");
    in(name, "ip addr add 10.99." + net + ".2/24 dev eth0");
    in(name, "ip addr add fd99:" + net + "::2/64 dev eth0 nodad");
    in(name, "ip link set eth0 up");
    in("r", "ip addr add 10.99." + net + ".1/24 dev to" + name);
    in("r", "ip addr add fd99:" + net + "::1/64 dev to" + name + " nodad");
    in("r", "ip link set to" + name + " up");
    in(name, "ip route add default via 10.99." + net + ".1");
    in(name, "ip -6 route add default via fd99:" + net + "::1");
  }

  /**
   * Runs a shell command in a namespace, waits for it to exit, and returns its output.
   *
   * @param name the name of a host, or r for the router
   * @throws IOException if the command fails. The message contains its output.
   */
  public String in(String name, String line) throws IOException, InterruptedException {
    return command("ip", "netns", "exec", prefix + name, "sh", "-c", line);
  }

  /**
   * Starts a program in a namespace.
   *
   * @param output the file that receives the program's stdout and stderr
   */
  public Process start(String name, Path output, List<String> program) throws IOException {
    List<String> command = new ArrayList<>(List.of("ip", "netns", "exec", prefix + name));
    command.addAll(program);
    ProcessBuilder builder =
        new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(output.toFile());
    // Remove the ETCD_PROBE_ environment variables that configure this test. A sidecar would read
    // them as its own settings and reject them as unknown.
    builder.environment().keySet().removeIf(key -> key.startsWith("ETCD_PROBE_"));
    builder.environment().put("ETCD_PROBE_HISTORY", "off");
    Process process = builder.start();
    processes.add(process);
    return process;
  }

  private static String command(String... words) throws IOException, InterruptedException {
    Process process = new ProcessBuilder(words).redirectErrorStream(true).start();
    String text = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    if (process.waitFor() != 0) {
      throw new IOException(String.join(" ", words) + ": " + text.strip());
    }
    return text;
  }

  @Override
  public void close() {
    try {
      for (Process process : processes) {
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        process.destroyForcibly().waitFor(10, TimeUnit.SECONDS);
      }
      for (String name : names) {
        new ProcessBuilder("ip", "netns", "del", prefix + name)
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
            .start()
            .waitFor();
      }
    } catch (IOException | InterruptedException failed) {
      throw new IllegalStateException(failed);
    }
  }
}
