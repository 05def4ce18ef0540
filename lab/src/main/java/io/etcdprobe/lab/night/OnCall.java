package io.etcdprobe.lab.night;

import com.fasterxml.jackson.databind.JsonNode;
import io.etcdprobe.lab.cluster.Group;
import io.etcdprobe.lab.cluster.NodeView;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

/** Asks the status page, {@code check} and {@code explain} on one node, and saves the answers. */
public final class OnCall {

  private static final int COMMAND_SECONDS = 60;

  /** Questions that are later than this would be about another time. */
  private static final int LATE_SECONDS = 20;

  private final SidecarService sidecar;
  private final String node;
  private final Group group;
  private final Journal journal;

  public OnCall(SidecarService sidecar, Group group, Journal journal) {
    this.sidecar = sidecar;
    this.node = sidecar.member().name();
    this.group = group;
    this.journal = journal;
  }

  /** Asks all three at a time of the night, unless the node is rebooting. */
  public void ask(String round, int at) throws IOException, InterruptedException {
    journal.sleepUntil(at);
    if (journal.now() > at + LATE_SECONDS) {
      journal.note(round + " was not asked on " + node + ", because earlier commands still ran");
    } else if (sidecar.enabled()) {
      readPage(round);
      run(round, "check");
      run(round, "explain");
    }
  }

  /** Reads the status page, and the incidents that it lists. */
  public void readPage(String round) throws IOException {
    String page = sidecar.get("/");
    Files.writeString(file(round, "page.html"), page);
    JsonNode history = Journal.parse(sidecar.get("/api/v1/history"));
    journal.add(new Entry.Page(node, round, journal.now(), !page.isEmpty(), history));
  }

  private void run(String round, String command) throws IOException, InterruptedException {
    Path result = file(round, command + ".json");
    Path text = file(round, command + ".txt");
    double from = journal.now();
    // No --trace, because the command must take the same path as for a user.
    Process process =
        group.start(
            sidecar.command(command, "--output=" + result),
            NodeView.withoutSettings().redirectErrorStream(true).redirectOutput(text.toFile()));
    int exit = process.waitFor(COMMAND_SECONDS, TimeUnit.SECONDS) ? process.exitValue() : -1;
    if (process.isAlive()) {
      process.descendants().forEach(ProcessHandle::destroyForcibly);
    }
    JsonNode json = Journal.parse(Files.exists(result) ? Files.readString(result) : "");
    journal.add(
        new Entry.Asked(
            node, round, command, from, journal.now(), exit, Files.readString(text), json));
  }

  private Path file(String round, String name) throws IOException {
    return journal.directory("answers").resolve(round + "." + node + "." + name);
  }
}
