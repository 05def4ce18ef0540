package io.etcdprobe.logs.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.incident.Incident;
import io.etcdprobe.core.incident.evidence.ClientRequests;
import org.junit.jupiter.api.Test;

/** Tests finding the clients of slow requests from etcd's {@code request stats} lines. */
class ClientsTest {

  private static final String SLOW =
      """
      {"level":"warn","ts":"2026-12-01T06:30:01.100Z","caller":"txn/util.go:93",\
      "msg":"apply request took too long","took":"2s","prefix":"read-only range "}
      """;

  private static String stats(String remote, String took, int bytes) {
    return """
    {"level":"warn","ts":"2026-12-01T06:30:01.101Z","caller":"v3rpc/interceptor.go:197",\
    "msg":"request stats","time spent":"%s","remote":"%s",\
    "response type":"/etcdserverpb.KV/Range","request size":50,"response size":%d}
    """
        .formatted(took, remote, bytes);
  }

  private static Incident incident(String log) {
    return Answer.explained(log).incidents().getFirst();
  }

  @Test
  void listsTopClientsWithoutCountingRequestsTwice() {
    Incident incident =
        incident(
            SLOW
                + stats("10.0.0.7:4001", "2s", 50).repeat(5)
                + stats("10.0.0.7:4002", "2s", -1)
                + stats("10.0.0.8:4001", "2s", 50)
                + stats("[fd00::9]:4001", "2s", 30_000_000));

    assertThat(incident.clients())
        .map(ClientRequests::text)
        .containsExactly(
            "[fd00::9] had 1 slow request at m1 (30 MB including responses)",
            "10.0.0.7 had 6 slow requests at m1 (550 B including responses)");
    assertThat(incident.events()).isEqualTo(incident(SLOW).events());
  }

  @Test
  void ignoresFastRequestsAndLocksAndUnixSocketsAndRequestsOutsideTheIncident() {
    String slow = stats("10.0.0.7:4001", "2s", 50);
    String log =
        SLOW
            + stats("10.0.0.7:4001", "2ms", 50)
            + stats("@", "2s", 50)
            + slow.replace("etcdserverpb.KV/Range", "v3lockpb.Lock/Lock")
            + slow.replace("06:30:01", "06:30:31");

    assertThat(incident(log).clients()).isEmpty();
  }

  @Test
  void stillReportsClientWithMostBytesAmongThousandsOfClients() {
    String large = stats("10.0.0.7:4001", "2s", 30_000_000);
    StringBuilder log = new StringBuilder(SLOW + large);
    for (int i = 0; i < 21_000; i++) {
      log.append(stats("10.1." + (i / 256) + "." + (i % 256) + ":4001", "2s", 50));
    }

    assertThat(incident(log + large).clients())
        .containsExactly(new ClientRequests("10.0.0.7", "m1", 2, 60_000_100));
  }
}
