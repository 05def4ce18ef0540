package io.etcdprobe.core.incident.evidence;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.testing.Steps;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests the parsing of log lines from kube-apiserver, kubeadm, k3s and other clients. The lines are
 * synthetic, but follow gRPC's format.
 */
class ClientLogErrorTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          a client could not reach 10.0.0.1:2379: no route to host | firewall rejects | "error":"rpc error: code = DeadlineExceeded desc = latest balancer error: connection error: desc = \\"transport: Error while dialing: dial tcp 10.0.0.1:2379: connect: no route to host\\""}
          a client could not reach [::1]:2379: connection refused | No process listens | W1201 06:30:00 1 clientconn.go:1223] failed to connect to {https://[::1]:2379 <nil>}. Err :connection error: desc = "transport: Error while dialing dial tcp [::1]:2379: connect: connection refused". Reconnecting...
          a client could not reach 10.0.0.1:2379: i/o timeout | firewall drops | dial tcp 10.0.0.1:2379: i/o timeout
          a client could not reach etcd: lookup m1.etcd on 10.0.0.10:53: no such host | was not resolved | "dial tcp: lookup m1.etcd on 10.0.0.10:53: no such host"
          a client could not reach etcd: lookup m1.etcd on 10.0.0.10:53: read udp 10.0.0.7:40012->10.0.0.10:53: i/o timeout | was not resolved | "dial tcp: lookup m1.etcd on 10.0.0.10:53: read udp 10.0.0.7:40012->10.0.0.10:53: i/o timeout"
          a client got an error from etcd: etcdserver: re-configuration failed due to not enough started members | etcdctl member list | "target":"etcd-endpoints://0xc0005d0fc0/10.0.0.1:2379","error":"rpc error: code = Unknown desc = etcdserver: re-configuration failed due to not enough started members"}
          a client could not reach etcd: authentication handshake failed: context deadline exceeded | Compare the certificates | msg="failed to get etcd MemberList: rpc error: code = Unavailable desc = connection error: desc = \"transport: authentication handshake failed: context deadline exceeded\""
          a client could not reach etcd: context deadline exceeded | has no leader | "target":"endpoint://client-0f0f0f0f-0f0f-0f0f-0f0f-0f0f0f0f0f0f/10.0.0.9:2379","error":"rpc error: code = DeadlineExceeded desc = context deadline exceeded"}
          a client could not reach m1.example:2379: Read timed out | has no leader | ERROR: Request to server https://m1.example:2379 failed: ReadTimeoutError("HTTPSConnectionPool(host='m1.example', port=2379): Read timed out. (read timeout=3.3)")
          a client could not reach m1.example:2379: Connection refused | No process listens | MaxRetryError("HTTPConnectionPool(host='m1.example', port=2379): Max retries exceeded with url: /v3/kv/range (Caused by NewConnectionError('<urllib3>: Failed to establish a new connection: [Errno 111] Connection refused'))")
          a client could not reach etcd: context deadline exceeded | has no leader | msg="Failed to test etcd connection: failed to get etcd status: context deadline exceeded"
          a client got an error from etcd: etcdserver: member not found | was removed | Error: etcdserver: member not found
          a client got an error from etcd: etcdserver: too many requests | not applied yet | status.go:71] apiserver received an error: rpctypes.EtcdError{code:0x8, desc:"etcdserver: too many requests"}
          etcd has no member of this name and address: m1-0f0f=https://10.0.0.8:2380 | member remove | msg="Failed to test data store connection: this server is a not a member of the etcd cluster. Found [m1-0f0f=https://10.0.0.1:2380], expect: m1-0f0f=https://10.0.0.8:2380"
          a client's TLS handshake failed because the server's certificate expired at 2026-11-30T08:00:00Z | renew its serving | }. Err: connection error: desc = "transport: authentication handshake failed: tls: failed to verify certificate: x509: certificate has expired or is not yet valid: current time 2026-12-01T06:30:00Z is after 2026-11-30T08:00:00Z"
          a client's TLS handshake failed because the server's certificate is not valid until 2026-12-01T07:00:00Z | clocks | desc = "transport: authentication handshake failed: x509: certificate has expired or is not yet valid: current time 2026-12-01T06:30:00Z is before 2026-12-01T07:00:00Z"
          a client got an error from etcd: etcdserver: leader changed | Read etcd's log | rpc error: code = Unavailable desc = etcdserver: leader changed
          """)
  void describesTheClientErrorAndGivesAdvice(String text, String advice, String line) {
    ClientLogError error = ClientLogError.of(line, 7).orElseThrow();

    assertThat(error.text()).isEqualTo(text);
    assertThat(Steps.flat(error.advice())).contains(advice).matches(".*[.`]");
    assertThat(error.line()).isEqualTo(7);
  }

  @Test
  void ignoresOrdinaryLinesAndCanceledConnections() {
    assertThat(ClientLogError.of("", 1)).isEmpty();
    assertThat(ClientLogError.of("listening on 10.0.0.1:2379", 1)).isEmpty();
    assertThat(ClientLogError.of("dial tcp 127.0.0.1:2379: operation was canceled", 1)).isEmpty();
    assertThat(ClientLogError.of("transport: authentication handshake failed: context canceled", 1))
        .isEmpty();
    assertThat(ClientLogError.of("dial tcp ".repeat(400), 1)).isEmpty();
  }
}
