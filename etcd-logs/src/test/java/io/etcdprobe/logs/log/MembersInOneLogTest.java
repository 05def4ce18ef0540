package io.etcdprobe.logs.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.incident.Explanation;
import io.etcdprobe.core.incident.Explanation.Conclusion;
import io.etcdprobe.core.incident.event.EventType;
import io.etcdprobe.core.incident.evidence.MemberCoverage;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests one file that holds the logs of three members, where the messages do not contain member
 * names.
 */
class MembersInOneLogTest {

  private static final Path LOGS =
      Path.of("src", "test", "resources", "io", "etcdprobe", "logs", "log", "3.5.30");

  private record Line(String member, String text) {}

  private final Map<String, List<String>> logs = new TreeMap<>();

  @BeforeEach
  void read() throws IOException {
    for (String member : List.of("m1", "m2", "m3")) {
      logs.put(
          member,
          Files.readAllLines(LOGS.resolve(member + ".log")).stream()
              .filter(line -> line.startsWith("{") && !line.contains("\"name\":"))
              .toList());
    }
  }

  /** Returns all lines interleaved by time, as printed by a tool that follows all members. */
  private List<Line> interleaved() {
    List<Line> lines = new ArrayList<>();
    logs.forEach((member, log) -> log.forEach(text -> lines.add(new Line(member, text))));
    lines.sort(Comparator.comparing(line -> line.text.substring(line.text.indexOf("\"ts\":"))));
    return lines;
  }

  private static Explanation explained(String text) {
    return FormatsTest.explained(text.getBytes(StandardCharsets.UTF_8));
  }

  /**
   * Asserts that m3 is the culprit, since all slow fdatasyncs and late heartbeats in these logs are
   * from m3.
   */
  private static void assertBelongsToTheThird(Explanation explanation) {
    assertThat(explanation.members()).as("%s", explanation.members()).hasSize(3);
    assertThat(explanation.incidents()).isNotEmpty();
    assertThat(explanation.incidents())
        .allSatisfy(incident ->
            assertThat(incident.culprit().orElseThrow().member())
                .containsAnyOf("m3", "10.0.0.3", "2001:470::3"));
  }

  /** The prefixes that different tools add to each line. */
  private enum Prefix {
    STERN((member, line) -> "etcd-" + member + " etcd " + line),
    STERN_IN_COLOUR(
        (member, line) -> "\u001b[36metcd-" + member + "\u001b[0m \u001b[1metcd\u001b[0m " + line),
    STERN_OF_ALL_NAMESPACES((member, line) -> "kube-system etcd-" + member + " etcd " + line),
    KUBECTL((member, line) -> "[pod/etcd-" + member + "/etcd] " + line),
    COMPOSE((member, line) -> member + "  | " + line),
    TALOSCTL((member, line) -> "10.0.0." + member.charAt(1) + ": " + line),
    GREP((member, line) -> "logs/" + member + ".log:" + line.length() + ":" + line),
    TALOSCTL_WITH_IPV6((member, line) -> "2001:470::" + member.charAt(1) + ": " + line),
    GREP_IN_FOLDERS(
        (member, line) -> member + "/etcd.log" + (line.contains("warn") ? ".1:" : ":") + line),
    GREP_IN_PODS((member, line) ->
        "/var/log/pods/kube-system_etcd-%s_%s/etcd/0.log:2026-12-18T19:32:31.%dZ stderr F %s"
            .formatted(member, "0f".repeat(16), line.length(), line)),
    SYSLOG_WITH_PRIORITY((member, line) ->
        "Dec 18 19:32:31 %s daemon.%s etcd[812]: %s"
            .formatted(member, line.contains("warn") ? "warn" : "info", line)),
    JOURNALCTL(
        (member, line) -> "Dec 18 19:32:31 " + member + " etcd[" + line.length() + "]: " + line),
    JOURNALCTL_WITH_UNIT((member, line) ->
        "Fri 2026-12-18 19:32:31 UTC " + member + " etcd.service[" + line.length() + "]: " + line),
    AWS((member, line) -> "2026-12-18T19:32:31.1Z kube-system/etcd-" + member + " " + line),
    LOGCLI((member, line) ->
        "2026-12-18T19:32:31Z {app=\"etcd\", detected_level=\""
            + (line.contains("warn") ? "warn" : "info")
            + "\", pod=\"etcd-"
            + member
            + "\"} "
            + line),
    SYSLOG_WITH_DATA((member, line) ->
        "<30>1 2026-12-18T19:32:31.1Z "
            + member
            + " etcd 812 - [timeQuality tzKnown=\"1\" isSynced=\"1\"] "
            + line),
    FIELDS_BEHIND_THE_LINE((member, line) ->
        line.substring(0, line.length() - 1) + ",\"pod\":\"etcd-" + member + "\"}"),
    LOG_STORE((member, line) ->
        "{\"kubernetes\":{\"host\":\"node\",\"pod_name\":\"etcd-"
            + member
            + "\"},\"log\":\""
            + line.replace("\\", "\\\\").replace("\"", "\\\"")
            + "\"}");

    private final BinaryOperator<String> before;

    Prefix(BinaryOperator<String> before) {
      this.before = before;
    }
  }

  @ParameterizedTest
  @EnumSource(Prefix.class)
  void assignsEachLineToTheMemberNamedInTheLinePrefix(Prefix prefix) {
    StringBuilder all = new StringBuilder();
    interleaved()
        .forEach(line -> all.append(prefix.before.apply(line.member, line.text)).append('\n'));

    assertBelongsToTheThird(explained(all.toString()));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "==> logs/%s.log <==",
        "### etcd-%s",
        "**Log of %s:**",
        "%s:",
        "--- %s ---",
        "root@%s:~# journalctl -u etcd --no-pager",
        "$ kubectl logs -n kube-system etcd-%s",
        "$ oc logs -n openshift-etcd etcd-%s -c etcd | grep warn",
        "root@m1:~# k -n etcd logs -p etcd-%s",
        "root@m1:~# ssh -i key core@%s journalctl -u etcd",
        "root@m1:~# cat %s.log",
        "root@%s:~# docker logs etcd",
        "%s | CHANGED | rc=0 >>",
        "<details><summary>etcd-%s</summary>",
        "etcd-%s",
        "### Node 1 (%s)",
        "root@m1:~# /var/lib/rancher/rke2/bin/kubectl logs -n kube-system etcd-%s"
      })
  void assignsLinesToTheMemberNamedInThePrecedingHeading(String heading) {
    StringBuilder all = new StringBuilder();
    logs.forEach((member, lines) ->
        all.append(heading.formatted(member))
            .append('\n')
            .append(String.join("\n", lines))
            .append("\n\n"));

    assertBelongsToTheThird(explained(all.toString()));
  }

  @Test
  void doesNotReadIpAddressInHeadingAsNodeNumber() {
    StringBuilder all = new StringBuilder();
    logs.forEach((member, lines) ->
        all.append(
            "### node 10.0.0.%c\n%s\n".formatted(member.charAt(1), String.join("\n", lines))));

    assertBelongsToTheThird(explained(all.toString()));
  }

  /**
   * A user pastes the warnings of several members, and types a heading above each member's lines.
   * The lines contain no member ID, so only these headings show which member wrote them.
   */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "### the third one",
        "Leader:",
        "$ cat m1.log m3.log",
        "$ kubectl logs -l component=etcd"
      })
  void endsLinesOfPreviousMemberAtHeadingWithoutMemberName(String heading) {
    String log =
        """
        ### Node 2
        {"level":"warn","ts":"2026-12-01T06:30:01.1Z","caller":"etcdserver/v3_server.go:1","msg":"waiting for ReadIndex response took too long, retrying"}
        %s
        {"level":"warn","ts":"2026-12-01T06:30:03.1Z","caller":"wal/wal.go:1","msg":"slow fdatasync","took":"3.5s"}
        """;

    assertThat(Answer.of(log.formatted(heading)))
        .isEqualTo("EXPLAINED\nthe member below line 3: disk-stall");
    assertThat(Answer.of(log.formatted("some lines later:")))
        .isEqualTo("EXPLAINED\nNode 2: disk-stall");
  }

  @Test
  void blamesNobodyWhenMembersCannotBeDistinguished() {
    StringBuilder all = new StringBuilder();
    interleaved().forEach(line -> all.append(line.text).append('\n'));

    Explanation explanation = explained(all.toString());

    assertThat(explanation.status()).isEqualTo(Conclusion.OPEN);
    assertThat(explanation.sources().getFirst().problem())
        .startsWith("mixes lines of several members");
    assertThat(explanation.incidents())
        .allSatisfy(incident -> {
          assertThat(incident.culprit()).isEmpty();
          assertThat(incident.events())
              .filteredOn(event -> event.type() == EventType.SLOW_FDATASYNC)
              .isNotEmpty()
              .allSatisfy(event -> assertThat(event.member()).isEqualTo(MemberCoverage.UNKNOWN));
        });
  }

  /**
   * The first line of the second log names no member. It must not be assigned to the member of the
   * first log.
   */
  @Test
  void doesNotAssignLinesOfNextLogToPreviousMember() {
    String second = "27ecc6d4a68d02f became follower at term 9";
    String log =
        """
        {"level":"info","ts":"2026-12-01T06:30:07.1Z","caller":"raft/raft.go:1","msg":"980a75d3196f23b1 became follower at term 9"}
        {"level":"warn","ts":"2026-12-01T06:30:01.1Z","caller":"wal/wal.go:1","msg":"slow fdatasync","took":"3.5s"}
        """;

    Explanation explanation =
        explained(
            log
                + "{\"level\":\"info\",\"ts\":\"2026-12-01T06:30:02.1Z\",\"caller\":\"raft/raft.go:1\",\"msg\":\""
                + second
                + "\"}\n");

    assertThat(explanation.incidents().getFirst().culprit().orElseThrow().member())
        .isEqualTo("27ecc6d4");
  }
}
