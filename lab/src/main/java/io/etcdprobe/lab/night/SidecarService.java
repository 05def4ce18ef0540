package io.etcdprobe.lab.night;

import com.fasterxml.jackson.databind.JsonNode;
import io.etcdprobe.lab.bench.parts.ProcessUsage;
import io.etcdprobe.lab.cluster.Group;
import io.etcdprobe.lab.cluster.Member;
import io.etcdprobe.lab.cluster.NodeView;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Runs a node's sidecar as its systemd unit would, and samples it every second. */
public final class SidecarService implements AutoCloseable {

  /** The unit's RestartSec. */
  private static final int RESTART_SECONDS = 5;

  /** The unit's TimeoutStopSec. */
  private static final int STOP_SECONDS = 20;

  private static final int TIMEOUT_MILLIS = 5000;

  private final String address;
  private final Member member;
  private final String probe;
  private final Group group;
  private final Journal journal;
  private final Thread sampler = Thread.ofPlatform().daemon().unstarted(this::sample);
  private @Nullable Process process;
  private long pid;
  private boolean enabled = true;
  private double startAt;
  private int starts;
  private int parts;

  /** Starts the sidecar, which has to find the member and its certificates by itself. */
  public SidecarService(Member member, String probe, Group group, Journal journal) {
    this.member = member;
    address = member.addresses().host() + ":9579";
    this.probe = probe;
    this.group = group;
    this.journal = journal;
    sampler.start();
  }

  Member member() {
    return member;
  }

  String address() {
    return address;
  }

  /** Returns false while the node reboots. */
  synchronized boolean enabled() {
    return enabled;
  }

  /** Returns the command that runs etcd-probe on this node. */
  List<String> command(String... arguments) {
    return Stream.of(member.node().prefix(), List.of(probe), List.of(arguments))
        .flatMap(List::stream)
        .toList();
  }

  /** Returns a page, or an empty string if the request failed. */
  String get(String path) {
    try {
      return member.node().get("http://" + address + path);
    } catch (IOException silent) {
      return "";
    }
  }

  static String get(String address, String path) {
    try {
      URLConnection connection = URI.create("http://" + address + path).toURL().openConnection();
      connection.setConnectTimeout(TIMEOUT_MILLIS);
      connection.setReadTimeout(TIMEOUT_MILLIS);
      try (InputStream in = connection.getInputStream()) {
        return new String(in.readAllBytes(), StandardCharsets.UTF_8);
      }
    } catch (IOException silent) {
      return "";
    }
  }

  private void sample() {
    try {
      while (true) {
        double next = journal.now() + 1;
        supervise();
        JsonNode findings = Journal.parse(get("/api/v1/findings"));
        journal.add(new Entry.Sample(member.name(), journal.now(), anonymousKib(), findings));
        journal.sleepUntil(next);
      }
    } catch (InterruptedException ended) {
      // The night is over.
    }
  }

  private synchronized long anonymousKib() {
    try {
      return process == null ? 0 : ProcessUsage.of(pid).anonymousKib();
    } catch (IOException | UncheckedIOException exited) {
      return 0;
    }
  }

  private synchronized void supervise() {
    try {
      // The sidecar keeps only one rotated trace.
      keepTrace(".trace.1");
      if (process != null && !process.isAlive()) {
        journal.add(new Entry.Crash(member.name(), journal.now(), process.exitValue()));
        process = null;
        startAt = journal.now() + RESTART_SECONDS;
        keepTrace(".trace");
      }
      if (process == null && enabled && journal.now() >= startAt) {
        launch();
      }
    } catch (IOException failed) {
      journal.note("the sidecar of " + member.name() + " could not be supervised: " + failed);
    }
  }

  private void launch() throws IOException {
    Path logs = journal.directory("logs");
    starts++;
    process =
        group.start(
            command(
                "sidecar",
                "--listen=" + address,
                "--probe-dir=" + member.disk().mount(),
                "--trace=" + logs.resolve(member.name() + ".trace")),
            NodeView.withoutSettings()
                .redirectErrorStream(true)
                .redirectOutput(
                    ProcessBuilder.Redirect.appendTo(
                        logs.resolve(member.name() + "-sidecar.log").toFile())));
    pid = NodeView.child(process).pid();
    member.group().shareDisk(pid);
  }

  /** Moves a finished trace to {@code traces/NODE-START-PART.trace}. */
  private void keepTrace(String suffix) throws IOException {
    Path trace = journal.directory("logs").resolve(member.name() + suffix);
    if (Files.exists(trace)) {
      parts++;
      Files.move(
          trace,
          journal
              .directory("traces")
              .resolve("%s-%02d-%02d.trace".formatted(member.name(), starts, parts)));
    }
  }

  /** Stops the sidecar until {@link #start}. */
  public synchronized void stop() throws IOException {
    enabled = false;
    supervise();
    if (process != null) {
      process.children().forEach(ProcessHandle::destroy);
      process.onExit().completeOnTimeout(process, STOP_SECONDS, TimeUnit.SECONDS).join();
      process.children().forEach(ProcessHandle::destroyForcibly);
      process = null;
      keepTrace(".trace");
    }
  }

  /** Starts a stopped sidecar within a second. */
  public synchronized void start() {
    enabled = true;
  }

  @Override
  public void close() throws IOException {
    sampler.interrupt();
    stop();
  }
}
