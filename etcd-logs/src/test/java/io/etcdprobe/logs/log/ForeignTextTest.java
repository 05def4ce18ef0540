package io.etcdprobe.logs.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.incident.Explanation;
import io.etcdprobe.core.incident.evidence.CountedWarning;
import io.etcdprobe.logs.catalog.MessageCatalog;
import io.etcdprobe.logs.scrub.LogScrubber;
import io.etcdprobe.testing.Sweeps;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks that text which a client chose never changes a result. */
class ForeignTextTest {

  private static final Instant START = Instant.parse("2026-12-01T06:30:00Z");
  private static final String M1 = "8e9e05c52164694d";
  private static final String M2 = "91bc3c398fb3c146";
  private static final String EXPIRED =
      "tls: failed to verify certificate: x509: certificate has expired or is not yet valid";

  /**
   * A line with a place for a client's text. TEXT stands for the text as it is, QUOTED for the text
   * with one level of escapes, and TWICE for two. TIME is an RFC 3339 time, and STAMP is
   * capnslog's.
   */
  private record Carrier(String template) {
    String line(int index, String text) {
      String time = START.plusMillis(1001 + 50L * index).toString();
      return template
              .replace("TIME", time)
              .replace("STAMP", time.replace('T', ' ').replace("Z", "000"))
              .replace("TWICE", "\1")
              .replace("QUOTED", "\2")
              .replace("TEXT", text)
              .replace("\1", escaped(escaped(text)))
              .replace("\2", escaped(text))
          + "\n";
    }
  }

  private static String escaped(String text) {
    return text.replace("\\", "\\\\").replace("\"", "\\\"").replace("\t", "\\t");
  }

  private static String zap(String level, String rest) {
    return "{\"level\":\"%s\",\"ts\":\"TIME\",\"caller\":\"etcdserver/x.go:1\",\"msg\":%s}"
        .formatted(level, rest.replace('\'', '"').replace('`', '\''));
  }

  static Stream<Carrier> carriers() {
    Stream<String> json =
        Stream.of(
                "'rejected"
                    + " connection','remote-addr':'192.0.2.9:4','server-name':'QUOTED','error':'EOF'",
                "'rejected connection on client endpoint','remote-addr':'192.0.2.9:4',"
                    + "'server-name':'','error':'tls: client requested unsupported application"
                    + " protocols ([\\'TWICE\\'])'",
                "'rejected connection on peer endpoint','remote-addr':'192.0.2.9:4',"
                    + "'server-name':'','dns-names':['QUOTED'],'error':'tls: failed to parse client"
                    + " certificate: x509: QUOTED'",
                "'apply request took too long','took':'101ms','prefix':'read-only range ',"
                    + "'request':'key:\\'TWICE\\' ','response':'size:5'",
                "'failed to apply request','took':'1ms','request':'put:<key:\\'TWICE\\' >',"
                    + "'error':'lease not found'",
                "'request stats','time spent':'301ms','remote':'192.0.2.9:4','response type':"
                    + "'/etcdserverpb.KV/Range','request content':'key:\\'TWICE\\' '",
                "'trace[1] range','detail':'{range_begin:QUOTED; range_end:z;"
                    + " }','duration':'101ms','steps':['trace[1] `put` {key:QUOTED; } (duration:"
                    + " 1ms)']",
                "'invalid auth token','token':'QUOTED'",
                "'failed to parse a JWT token','error':'illegal token QUOTED'",
                "'Health request error','path':'/readyz/QUOTED','reason':'QUOTED'",
                "'rejecting HTTP request to prevent DNS rebinding attacks','host':'QUOTED'",
                "'failed to parse path into ID','path':'QUOTED','error':'parsing \\'TWICE\\''",
                "'failed to check version compatibility','remote-peer-server-name':'=QUOTED',"
                    + "'error':'remote version is too low: remote[=QUOTED]=2.0.0'",
                "'request cluster ID mismatch','remote-peer-server-name':'=QUOTED'",
                "'[core] grpc: Server.Serve failed to create ServerTransport: bad greeting QUOTED'")
            .map(rest -> zap("warn", rest));
    Stream<String> text =
        Stream.of(
                "I | embed: rejected connection from \"192.0.2.9:4\" (error \"EOF\", ServerName"
                    + " \"QUOTED\")",
                "I | embed: rejected connection from \"192.0.2.9:4\" (error \"tls: bad"
                    + " \\\"TWICE\\\"\", ServerName \"\")",
                "W | etcdserver: read-only range request \"key:\\\"TWICE\\\" \" with result"
                    + " \"size:5\" took too long (101ms) to execute",
                "W | etcdserver: failed to apply request \"put:<key:\\\"TWICE\\\" >\" with response"
                    + " \"\" took (4µs) to execute, err is lease not found",
                "W | auth: invalid auth token: TEXT",
                "N | auth: authentication failed, invalid password for user TEXT",
                "E | auth: invalid user name TEXT for permission checking",
                "E | rafthttp: failed to parse from TEXT into ID (invalid syntax)",
                "E | rafthttp: request cluster ID mismatch (got =TEXT want cdf818194e3a8c32)",
                "W | embed: rejecting HTTP request from \"QUOTED\" to prevent DNS rebinding"
                    + " attacks")
            .flatMap(rest ->
                Stream.of(
                    "STAMP " + rest,
                    "TIME stderr F STAMP " + rest,
                    "TIME m1 etcd[812]: " + rest.substring(rest.indexOf(": ") + 2)));
    Stream<String> other =
        Stream.of(
            "TIME\twarn\tembed/x.go:1\trejected connection\t{\"server-name\": \"QUOTED\"}",
            "TIME stderr P "
                + zap("warn", "'invalid auth token','token':'a")
                + "\nTIME stderr F TEXT",
            "TIME m1 etcd[812]: invalid auth token: "
                + "a".repeat(48 * 1024 - "invalid auth token: ".length())
                + "\nTIME m1 etcd[812]: TEXT",
            zap("info", "'example'")
                + "\n"
                + "2026/12/01 06:30:01 WARNING: [transport] [server-transport 0x1] Failed to decode"
                + " metadata header (\"x-bin\", \"QUOTED\"): illegal base64 data",
            "TIME m1 etcd[812]: added a new user: a\n" + " ".repeat(38) + "TEXT",
            "TIME m1 k3s[812]: 2026/12/01 06:30:01 http: TLS handshake error from 192.0.2.9:4:"
                + " TEXT",
            "TIME m1 k3s[812]: I1201 06:30:01.000000 812 httplog.go:1] \"HTTP\""
                + " URI=\"/etcd/QUOTED\"");
    return Sweeps.sample(
        Stream.of(json, text, other).flatMap(each -> each).map(Carrier::new).toList(), 6)
        .stream();
  }

  /**
   * Returns every message and error of the catalog, and lines in each format that explain reads.
   */
  private static List<String> texts() {
    List<String> texts = new ArrayList<>();
    MessageCatalog.entries().forEach(entry -> texts.addAll(entry.examples()));
    MessageCatalog.messages()
        .forEach(row -> texts.add(String.join(M2, row.parts()) + " " + row.condition()));
    texts.addAll(
        List.of(
            "2026-12-01 06:30:30.000000 C | etcdmain: example",
            "raft2026/12/01 06:30:30 INFO: " + M2 + " is starting a new election at term 2",
            zap("fatal", "'example'").replace("TIME", START.toString()),
            "{\"schema\":\"etcd-probe/example\"}",
            "took too long (9s) (duration: 9s)",
            "2026-12-01 06:30:30.000000 W | wal: example\\n".repeat(40),
            "panic: example",
            "etcd: task=etcd, mvcc: database space exceeded"));
    return texts;
  }

  private static String log(Carrier carrier, List<String> texts, boolean working) {
    String compacted =
        carrier.template.contains("\"level\"") || carrier.template.contains("k3s")
            ? zap("info", "'finished scheduled compaction','took':'1ms'")
            : "STAMP I | mvcc: finished scheduled compaction at 7 (took 1ms)";
    StringBuilder log = new StringBuilder(working ? new Carrier(compacted).line(0, "") : "");
    for (int i = 0; i < texts.size(); i++) {
      log.append(carrier.line(i, texts.get(i)));
    }
    return log.toString();
  }

  private static List<Object> result(String log) {
    Explanation said = Answer.explained(log);
    return List.of(
        said.verdict(),
        Answer.text(said),
        said.incidents().stream().map(each -> each.time()).toList(),
        said.unseen());
  }

  private static String scrubbed(String log) {
    return log.lines().map(new LogScrubber()::scrub).collect(Collectors.joining("\n", "", "\n"));
  }

  @ParameterizedTest(name = "{index}")
  @MethodSource("carriers")
  void noTextOfTheCatalogChangesTheResultFromAFieldThatAClientControls(Carrier carrier) {
    List<String> all = texts();
    List<String> texts =
        carrier.template.length() > 10_000 ? all.subList(all.size() - 9, all.size()) : all;
    List<String> plain = texts.stream().map(_ -> "example").toList();
    // Only the start of a file is searched for damage.
    List<String> entries = all.subList(all.size() - 9, all.size());
    assertThat(result(log(carrier, entries, true)))
        .as("%.200s", carrier.template)
        .isEqualTo(result(log(carrier, plain.subList(0, 9), true)));
    for (boolean working : List.of(true, false)) {
      for (UnaryOperator<String> via :
          List.<UnaryOperator<String>>of(log -> log, ForeignTextTest::scrubbed)) {
        List<Object> expected = result(via.apply(log(carrier, plain, working)));

        assertThat(result(via.apply(log(carrier, texts, working))))
            .as("%.200s", carrier.template)
            .isEqualTo(expected);
      }
    }
  }

  private static String line(int second, String level, String rest) {
    return new Carrier(zap(level, rest)).line(20 * second, "");
  }

  private static String started() {
    String added =
        "'recovered/added member from"
            + " store','recovered-remote-peer-id':'%s','recovered-remote-peer-urls':['https://%s:2380']";
    return line(
            0,
            "info",
            "'starting an etcd server','name':'m1','initial-cluster':'m2=https://192.0.2.2:2380'")
        + line(0, "info", "'restarting local member','local-member-id':'" + M1 + "'")
        + line(0, "info", added.formatted(M1, "192.0.2.1"))
        + line(0, "info", added.formatted(M2, "192.0.2.2"))
        + line(1, "info", "'ready to serve client requests'");
  }

  private static String handshakes(String port, String host, String name, String error) {
    return Stream.of(100, 101, 102, 103, 104, 105)
        .map(second ->
            line(
                second,
                "warn",
                "'rejected connection on %s endpoint','remote-addr':'%s:4','server-name':'%s','error':'%s'"
                    .formatted(port, host, name, error)))
        .collect(Collectors.joining());
  }

  @ParameterizedTest
  @CsvSource({
    "false, peer,   192.0.2.2, '',                 EXPLAINED m2: certificate",
    "true,  peer,   192.0.2.2, '',                 QUIET",
    "false, client, 192.0.2.2, '',                 QUIET",
    "false, peer,   192.0.2.9, '',                 QUIET",
    "false, peer,   192.0.2.1, '',                 QUIET",
    "false, peer,   192.0.2.2, etcd-probe.invalid, QUIET"
  })
  void aFailedHandshakeCountsOnlyFromAPeerThatHasNoStream(
      boolean connected, String port, String host, String name, String answer) {
    String stream =
        "'established TCP streaming connection with remote peer','stream-writer-type':'stream"
            + " Message','remote-peer-id':'"
            + M2
            + "'";
    String log =
        started()
            + (connected ? line(1, "info", stream) : "")
            + handshakes(port, host, name, EXPIRED);

    assertThat(Answer.of(log).replace('\n', ' ')).isEqualTo(answer);
  }

  @ParameterizedTest
  @CsvSource({
    "N | auth: added a new user: a",
    "E | etcdserver: invalid authentication request to user a",
    "E | rafthttp: failed to parse from a"
  })
  void aLineWithoutATimeAfterAnUnescapedNameIsPartOfThatName(String message) {
    Carrier carrier = new Carrier("STAMP " + message + "\nTEXT");
    List<String> texts = List.of("etcdserver: mvcc: database space exceeded", "panic: example");

    assertThat(Answer.of(log(carrier, texts, true)))
        .isEqualTo(Answer.of(scrubbed(log(carrier, texts, true))))
        .isEqualTo("QUIET");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          other-cluster | 'request cluster ID mismatch','remote-peer-server-name':'abcdef0123456789'
          certificate   | 'rejected connection on peer endpoint','remote-addr':'192.0.2.9:4','error':'tls: \\'192.0.2.9\\' does not match any of DNSNames [\\'a\\']'
          """)
  void anUnknownCallerOnThePeerPortCountsOnlyWhileAPeerIsMissing(String cause, String call) {
    String calls = line(101, "warn", call) + line(102, "warn", call) + line(103, "warn", call);
    String missing =
        "'prober detected unhealthy status','remote-peer-id':'%s','error':'EOF'".formatted(M2);

    assertThat(Answer.of(started() + calls)).isEqualTo("QUIET");
    assertThat(Answer.of(started() + line(100, "warn", missing) + calls)).contains(": " + cause);
  }

  @Test
  void readsOnlyTheFirstLineOfAMessageInAJournalExport() {
    Carrier carrier =
        new Carrier(
            "{'@timestamp':'TIME','SYSLOG_IDENTIFIER':'etcd','MESSAGE':'added a new user: a\\nQUOTED'}"
                .replace('\'', '"'));

    assertThat(Answer.of(log(carrier, texts(), true))).isEqualTo("QUIET");
  }

  @Test
  void aHandshakeFromTheNodeOfAStoppedPeerDoesNotReplaceItsCause() {
    String refused =
        "'prober detected unhealthy status','remote-peer-id':'%s','error':'dial tcp 192.0.2.2:2380: connect: connection refused'"
            .formatted(M2);
    String down =
        started()
            + Stream.of(85, 90, 95, 99)
                .map(second -> line(second, "warn", refused))
                .collect(Collectors.joining());

    assertThat(Answer.of(down + handshakes("peer", "192.0.2.2", "", EXPIRED)))
        .isEqualTo(Answer.of(down))
        .contains("m2: member-down");
  }

  @Test
  void aMemberThatCannotLoadItsCertificateIsBlamedWhoeverCalls() {
    String error = "open /etc/etcd/server.crt: permission denied";

    assertThat(Answer.of(started() + handshakes("client", "192.0.2.9", "", error)))
        .endsWith("m1: certificate-file");
  }

  @Test
  void countsAStrangersHandshakesAndKeepsItsTextOnlyInTheSample() {
    Explanation said =
        Answer.explained(started() + handshakes("client", "192.0.2.9", "hello\u202e", EXPIRED));

    CountedWarning note = said.sources().getFirst().warnings().getFirst();
    assertThat(note.count()).isEqualTo(6);
    assertThat(note.first().text()).contains("192.0.2.9", "has expired").doesNotContain("hello");
    assertThat(note.sample()).endsWith("server name hello?");
  }

  @Test
  void anErrorStatesOnlyTheCausesThatItsEventAllows() {
    String failed =
        "'prober detected unhealthy status','remote-peer-id':'%s','error':'x509: certificate is valid for has already been bootstrapped, not m2'"
            .formatted(M2);
    String log = line(1, "warn", failed) + line(6, "warn", failed) + line(11, "warn", failed);

    assertThat(Answer.of(log)).endsWith(": certificate");
  }
}
