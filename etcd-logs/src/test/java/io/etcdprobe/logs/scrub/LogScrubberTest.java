package io.etcdprobe.logs.scrub;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the ways in which a log quotes secrets. Each secret contains the word "hush". */
class LogScrubberTest {

  private static final String ZAP = "{\"level\":\"warn\",\"ts\":\"2026-12-01T06:30:00.000Z\",";
  private static final String PLAIN = "2026-12-01 06:30:00.000000 ";
  private static final String JOURNAL = "2026-12-01T06:30:00.000000+00:00 cp1 ";

  @ParameterizedTest
  @ValueSource(
      strings = {
        ZAP
            + "\"msg\":\"apply request took too long\",\"request\":\"key:\\\"a\\\\\\\" hush:1"
            + " \\\"\"}",
        ZAP + "\"msg\":\"x\",\"request\":\"put:<key:\\\"\\\\000hush\\\" value:\\\"hush\\\" >\"}",
        ZAP
            + "\"msg\":\"x\",\"request\":\"header:<username:\\\"hush\\\" >"
            + " txn:<compare:<key:\\\"hush",
        ZAP + "\"msg\":\"x\",\"request\":\"authenticate:<name:HUSH simple_token:HUSH>\"}",
        ZAP
            + "\"msg\":\"trace[1] range\",\"detail\":\"{range_begin:hush;"
            + " }\",\"steps\":[\"hush\"]}",
        ZAP + "\"msg\":\"request stats\",\"request content\":\"key:\\\"hush\\\" \"}",
        ZAP + "\"msg\":\"Running: \",\"args\":[\"etcd\",\"--initial-cluster-token\",\"hush\"]}",
        ZAP
            + "\"msg\":\"x\",\"variable-value\":\"hush\",\"token\":\"hush\",\"user-name\":\"hush\"}",
        ZAP + "\"msg\":\"x\",\"a-field-of-a-later-version\":{\"name\":\"hush\"}}",
        ZAP
            + "\"msg\":\"x\",\"error\":\"Get \\\"https://me:hush@discovery.example/hush\\\":"
            + " EOF\"}",
        "2026-12-01T06:30:00.000Z\twarn\tauth/store.go:1\tinvalid auth token\t{\"token\":"
            + " \"hush\"}",
        PLAIN + "W | etcdserver: read-only range request \"key:\\\"hush\\\" range_end:\\\"husi",
        PLAIN
            + "W | etcdserver: request \"ID:1 Method:\\\"PUT\\\" Path:\\\"/1/hush\\\" \" with"
            + " result \"\"",
        PLAIN
            + "W | etcdserver: failed to apply request \"put:<key:\\\"hush\\\" >\" with response"
            + " \"\"",
        PLAIN + "I | pkg/flags: recognized and used environment variable ETCD_DISCOVERY=hush",
        PLAIN + "N | auth: authentication failed, invalid password for user hush",
        PLAIN + "I | embed: discovery URL= https://discovery.etcd.io/hush",
        PLAIN + "C | mvcc: store.keyindex: unexpected get on empty keyIndex hush",
        JOURNAL + "etcd[7]: deleting token hush for user hush",
        JOURNAL + "k3s[7]: E1201 06:30:00.000000 7 secret.go:1] Couldn't get secret shop/hush",
        JOURNAL + "kubelet[7]: Error: secret \"hush\" not found",
        "{\"log\":\"hush\\n\",\"stream\":\"stderr\",\"time\":\"2026-12-01T06:30:00.0Z\"}",
        "invalid value \"hush\" for flag -auth-token: parse error",
        "panic: open /etc/kubernetes/static-pod-certs/secrets/hush/tls.key: permission denied",
        JOURNAL + "etcd[7]: open /etc/kubernetes/secrets/hush/tls.key: permission denied",
        "Error: wrong password hush",
        "panic: denied for the user hush",
        "hush"
      })
  void removesSecrets(String line) {
    assertThat(new LogScrubber().scrub(line)).doesNotContainIgnoringCase("hush");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "open /etc/etcd/m.key: permission denied",
        "listen tcp 192.0.2.1:2380: bind: address already in use",
        "tls: private key does not match public key"
      })
  void keepsTheReasonForAnExitInTheJournalOfEtcd34(String error) {
    assertThat(new LogScrubber().scrub(JOURNAL + "etcd[7]: " + error)).endsWith(error);
  }

  @ParameterizedTest
  @ValueSource(strings = {"no space left on device", "input/output error", "read-only file system"})
  void keepsTheSystemErrorThatEndedEtcd34(String error) {
    String line = JOURNAL + "etcd[7]: cannot commit tx (write /hush/member/snap/db: " + error + ")";

    assertThat(new LogScrubber().scrub(line)).endsWith("cannot commit tx (*): " + error);
  }

  @Test
  void removesTheRestOfALineThatTheRuntimeSplit() {
    LogScrubber scrubber = new LogScrubber();
    scrubber.scrub("2026-12-01T06:30:00.0Z stderr P " + ZAP + "\"request\":\"key:\\\"");

    assertThat(scrubber.scrub("2026-12-01T06:30:00.0Z stderr F panic: hush")).endsWith("(removed)");
  }

  @Test
  void keepsTheResourceTypeAndTheNumbersOfARequest() {
    String line =
        PLAIN
            + "W | etcdserver: read-only range request \"key:\\\"%s\\\" limit:5\" with result"
            + " \"range_response_count:1 size:9\" took too long (1.2s) to execute";

    assertThat(new LogScrubber().scrub(line.formatted("/registry/secrets/shop/db")))
        .isEqualTo(line.formatted("/registry/secrets/*"));
  }
}
