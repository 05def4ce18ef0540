package io.etcdprobe.preflight;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.preflight.PathRecord;
import io.etcdprobe.preflight.wire.PreflightException;
import io.etcdprobe.preflight.wire.Token;
import io.etcdprobe.testing.FreePorts;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Runs the network test between two listeners. One of the listeners exits during the run. */
class MeshTest {

  private final List<String> steps = new CopyOnWriteArrayList<>();
  private final List<PathRecord> records = new CopyOnWriteArrayList<>();
  private Token token;
  private PreflightListener stays;
  private PreflightListener ends;

  @BeforeEach
  void listen() throws Exception {
    token = Token.of("a secret of all members");
    stays = open("127.0.0.1", FreePorts.one());
    ends = open("127.0.0.2", stays.ports().getFirst());
  }

  private PreflightListener open(String host, int port) throws PreflightException {
    return PreflightListener.open(
        new PreflightListener.Options(List.of(new InetSocketAddress(host, port)), token, "1.0"),
        line -> {},
        System::nanoTime,
        Clock.systemUTC());
  }

  @AfterEach
  void close() {
    stays.close();
    ends.close();
  }

  @Test
  void keepsMeasurementsAndReportsTheErrorIfTargetExitsDuringProbe() throws Exception {
    run(1, "s of 2s", "a=127.0.0.1,b=127.0.0.2");

    PathRecord path = records.getFirst();
    assertThat(path.failure()).isEmpty();
    assertThat(path.heartbeats().due().size()).isPositive();
    assertThat(path.notesLost()).startsWith("the probe of 127.0.0.2 was aborted: ");
  }

  @Test
  void reportsListenerThatExitedAfterTheFirstContact() throws Exception {
    run(2, "link 1 of 2, a to b: connecting to 127.0.0.1", "a=127.0.0.1,b=127.0.0.2");

    assertThat(records.getLast().failure())
        .startsWith("no etcd-probe preflight listen with this token responds on b: ");
  }

  @Test
  void connectsToWaitingMembersBeforeTestingEachPair() throws Exception {
    run(2, "never", "a=127.0.0.1,b=127.0.0.2", "c=127.0.0.1,d=127.0.0.2");

    assertThat(steps)
        .contains(
            "link 1 of 4, a to b: connecting to c",
            "link 1 of 4, a to b: connecting to d",
            "link 2 of 4, b to a: connecting to c",
            "link 2 of 4, b to a: connecting to d");
  }

  @Test
  void measuresEveryLinkOfSixMembersInTwoTurns() throws Exception {
    List<PreflightListener> others = new ArrayList<>();
    try {
      for (int host = 3; host <= 6; host++) {
        others.add(open("127.0.0." + host, stays.ports().getFirst()));
      }
      run(30, "never", "127.0.0.1,127.0.0.2,127.0.0.3,127.0.0.4,127.0.0.5,127.0.0.6");
    } finally {
      others.forEach(PreflightListener::close);
    }

    assertThat(records).hasSize(30).allSatisfy(path -> assertThat(path.failure()).isEmpty());
    assertThat(steps)
        .anyMatch(step -> step.startsWith("links 1 to 24 of 30, latency and loss"))
        .anyMatch(step -> step.startsWith("links 25 to 30 of 30, latency and loss"));
  }

  /**
   * Probes the given number of member pairs.
   *
   * @param last the text that stops the second listener. The listener exits as soon as a progress
   *     message ends with this text.
   */
  private void run(int pairs, String last, String... meshes) throws Exception {
    List<List<PreflightMember>> members = new ArrayList<>();
    for (String mesh : meshes) {
      members.add(PreflightMember.parse(mesh, InetAddress::getAllByName));
    }
    new Mesh(
            new Mesh.Options(
                members,
                stays.ports(),
                token,
                Duration.ofSeconds(2),
                Duration.ofMillis(10),
                Duration.ofMillis(100),
                Duration.ZERO,
                Double.POSITIVE_INFINITY,
                "1.0"),
            System::nanoTime,
            Clock.systemUTC())
        .run(
            new Mesh.Observer() {
              @Override
              public void doing(String what) {
                steps.add(what);
                if (what.endsWith(last)) {
                  ends.close();
                }
              }

              @Override
              public void recorded(
                  PreflightMember from, PreflightMember to, List<PathRecord> paths) {
                records.addAll(paths);
              }

              @Override
              public boolean stopped() {
                return records.size() >= pairs;
              }
            });
  }
}
