package io.etcdprobe.cli.settings;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.cli.ProbeProcess;
import io.etcdprobe.cli.ProbeProcess.Result;
import io.etcdprobe.testing.Concurrent;
import io.etcdprobe.testing.Mounts;
import io.etcdprobe.testing.Nightly;
import io.etcdprobe.testing.Require;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests root's commands on a node that also runs other users' processes, and whose member is being
 * repaired. Each test is a script with its own network, processes and /var/lib.
 */
class SharedNodeIT {
  private static final String NODE =
      "set -e\n"
          + Mounts.over("/var/lib", "-t tmpfs -o mode=755 tmpfs")
          + "\n"
          + """
          ip link set lo up
          mkdir -m 1777 /var/lib/tmp
          cd /var/lib/tmp
          cp "$(command -v etcd)" etcd
          ln etcd remote
          program=("$@")
          probe() { "${program[@]}" "$@" 2>&1 || echo "exit $?"; }
          stranger='setpriv --reuid=61001 --regid=61001 --clear-groups'
          await() {
            local deadline=$((SECONDS + 180))
            until "$@" >/dev/null 2>&1; do
              [ $SECONDS -lt $deadline ] || { echo "timed out: $*"; cat sidecar.log status; exit 1; }
              sleep 0.2
            done
          }
          # member NUMBER COMMAND...: starts a member at 127.0.0.NUMBER.
          member() {
            local url=http://127.0.0.$1
            "${@:2}" --listen-client-urls $url:2379 --advertise-client-urls $url:2379 \\
              --listen-peer-urls $url:2380 --initial-advertise-peer-urls $url:2380 >/dev/null 2>&1 &
            pid[$1]=$!
            await etcdctl --endpoints $url:2379 endpoint health
          }
          own() { member 1 ./etcd --name m1 --data-dir /var/lib/etcd "$@"; }
          peers=m1=http://127.0.0.1:2380
          join() {
            peers=$peers,m$1=http://127.0.0.$1:2380
            await etcdctl member add m$1 --peer-urls http://127.0.0.$1:2380
            member $1 ./remote --name m$1 --initial-cluster $peers --initial-cluster-state existing
          }
          in_other_network() {
            unshare --net sh -ec '
              ip link set lo up
              ip link add eth0 up type veth peer name pod netns 1
              ip address add 192.0.2.2/24 dev eth0
              exec ./etcd --listen-client-urls http://0.0.0.0:2379 --advertise-client-urls http://192.0.2.2:2379' 2>/dev/null &
            await ip address add 192.0.2.1/24 dev pod
            ip link set pod up
            await etcdctl --endpoints 192.0.2.2:2379 endpoint health
          }
          stop() { kill -KILL ${pid[$1]}; wait ${pid[$1]} 2>/dev/null || true; }
          sidecar() { "${program[@]}" sidecar --interval 1s "$@" >sidecar.log 2>&1 & sidecar=$!; }
          # Four nodes start at once, so the default timeout of 2s can expire on two cores.
          ask_sidecar() { probe check --sidecar 127.0.0.1:9579 --timeout 30s; }
          says() { curl -s --noproxy '*' -o status 127.0.0.1:9579/api/v1/status && grep -q "$1" status; }
          watch_two_members_then_stop_them() {
            own; join 2
            for _ in {1..100}; do curl -s --noproxy '*' -d '{"key": "YQ=="}' 127.0.0.1:2379/v3/kv/put; done >/dev/null
            sidecar "$@"
            await says '"endpoint" *: *"http://127.0.0.2'
            await says '"role" *: *"leader"'
            stop 1; stop 2
          }
          """;

  @TempDir Path scratch;

  @Concurrent
  @Test
  void sidecarStaysWithItsMemberAndReportsItInAnotherCluster() throws Exception {
    String output =
        run(
            """
                own; stop 1; member 9 $stranger ./etcd --name private; sidecar
            await says '"status"'
            mv /var/lib/etcd/member aside; member 8 ./etcd --name private-of-root
            kill -HUP $sidecar
            await grep reloaded sidecar.log
            mv aside /var/lib/etcd/member; own
            await says '"role" *: *"leader"'
            stop 1; mv /var/lib/etcd/member aside
            own --initial-cluster-token new
                await says 'came back in cluster'
                ask_sidecar
                cat sidecar.log
            """);

    assertThat(output).startsWith("CRITICAL").contains("nothing changed").doesNotContain("private");
  }

  @Concurrent
  @Test
  void sidecarNamesAMemberThatStoppedBeforeItStarted() throws Exception {
    String output =
        run(
            """
            own; kill ${pid[1]}; wait ${pid[1]} || true
            sidecar
            await says member-down
            ask_sidecar
            """);

    assertThat(output).startsWith("CRITICAL  m1: member down");
  }

  @Nightly
  @Concurrent
  @Test
  void sidecarReportsAFounderThatCameBackAloneWithTheSameClusterId() throws Exception {
    String output =
        run(
            """
                own; join 2; join 3; sidecar
                await says '"endpoint" *: *"http://127.0.0.3'
                id=$(etcdctl endpoint status | cut -d, -f2)
                stop 1
                await etcdctl --endpoints 127.0.0.2:2379 member remove $id
                await says 'no longer lists its ID'
                mv /var/lib/etcd/member aside; own
                await says 'a cluster of its own'
                await grep 'Stop etcd on m1' sidecar.log
            ask_sidecar
            """);

    assertThat(output).startsWith("CRITICAL  m1: members belong to different clusters.\n");
    // It really was down earlier.
    assertThat(output.lines().filter(line -> !line.contains("Earlier")))
        .noneMatch(line -> line.contains("m1: member down"));
  }

  @Nightly
  @Concurrent
  @Test
  void sidecarReportsAFounderThatCameBackEmptyWhileTheOthersAreDown() throws Exception {
    Require.programs("strace");
    String output =
        run(
            """
            watch_two_members_then_stop_them
            mv /var/lib/etcd/member aside
            # A new member creates its WAL in wal.tmp. Delay the renaming, so that the sidecar sees that state.
            member 1 strace -Df --seccomp-bpf -o /dev/null --trace=renameat --inject=renameat:delay_enter=6s:when=1 \\
              ./etcd --name m1 --data-dir /var/lib/etcd
            await says 'a cluster of its own'
            ask_sidecar
            """);

    assertThat(output).startsWith("CRITICAL");
  }

  @Concurrent
  @Test
  void sidecarRemembersTheClusterWhenItsSettingsChange() throws Exception {
    String output =
        run(
            """
            echo 'timeout: 2s' >probe.yaml; watch_two_members_then_stop_them --config probe.yaml
            echo 'timeout: 3s' >probe.yaml; kill -HUP $sidecar
            await grep 'timeout changed' sidecar.log
            mv /var/lib/etcd/member aside; own
            await says 'a cluster of its own'
            ask_sidecar
            """);

    assertThat(output).startsWith("CRITICAL");
  }

  @Nightly
  @Concurrent
  @Test
  void sidecarForgetsAnotherClusterWhenItsEndpointsAreRemoved() throws Exception {
    String output =
        run(
            """
            own; member 2 ./remote --name other
            echo 'timeout: 2s' >probe.yaml; sidecar --config probe.yaml
            await says '"m1"'
            echo 'endpoints: 127.0.0.2:2379' >probe.yaml; kill -HUP $sidecar
            await says '"other"'
            echo 'timeout: 2s' >probe.yaml; kill -HUP $sidecar
            await says '"m1"'
            cat status
            """);

    assertThat(output).doesNotContain("other-cluster", "127.0.0.2");
  }

  @Concurrent
  @Test
  void sidecarNoticesThatAnotherUserTookThePortBetweenTwoPolls() throws Exception {
    String output =
        run(
            """
            own; sidecar
            await says '"m1"'
            kill -STOP $sidecar
            stop 1; member 1 $stranger ./remote --name m1
            kill -CONT $sidecar
            await says '"paused"'
            await grep 'user 61001 listens' sidecar.log
            ask_sidecar
            """);

    assertThat(output).containsPattern("exit [23]");
  }

  @Nightly
  @Concurrent
  @Test
  void sidecarLeavesTheVolumeFreeWhileEtcdIsStopped() throws Exception {
    String output =
        run(
            """
            volume() { mount -t tmpfs -o mode=700 volume /var/lib/etcd; }
            probed() { ls -A /var/lib/etcd | grep etcd-probe; }
            free() { ! probed && umount /var/lib/etcd; }
            mkdir /var/lib/etcd; volume; own; sidecar
            await probed
            stop 1
            await free
            await says '"paused"'
            echo "left behind: $(ls -A /var/lib/etcd)."
            volume; own
            await probed
            """);

    assertThat(output).isEqualTo("left behind: .\n");
  }

  @Concurrent
  @Test
  void anotherUsersEtcdDoesNotAnswerForTheNode() throws Exception {
    String output =
        run(
            """
            member 1 $stranger ./etcd --name private
            probe can-stop private
            probe check --format nagios
            sidecar
            await says '"status"'
            await grep 'user 61001 listens' sidecar.log
            ask_sidecar
            """);

    assertThat(output).contains("found only etcd (user 61001, not this node's member)");
    assertThat(output.lines()).filteredOn("exit 3"::equals).as(output).hasSize(3);
  }

  @Concurrent
  @Test
  void aForwardedPortDoesNotAnswerForTheSidecar() throws Exception {
    Require.programs("nft");
    String output =
        run(
            """
            own; sidecar
            await says '"m1"'
            answers() { ask_sidecar >status; grep Quorum status; }
            await answers
            # Root's sidecar keeps listening, while another user's server gets its connections.
            member 2 $stranger ./remote --name private
            nft 'add table ip t; add chain ip t c { type nat hook output priority -100; }
              add rule ip t c tcp dport 9579 dnat to 127.0.0.2:2379'
            ask_sidecar
            nft 'flush chain ip t c; add rule ip t c tcp dport 9579 dnat to 127.0.0.1:2379'
            stop 1; member 1 $stranger ./remote --name other
            probe can-stop --sidecar 127.0.0.1:9579 --timeout 30s
            """);

    assertThat(output.lines())
        .filteredOn(line -> line.contains("not trusted"))
        .as(output)
        .hasSize(2);
    assertThat(output.lines()).filteredOn("exit 3"::equals).hasSize(2);
  }

  @Concurrent
  @Test
  void aForwardedPortDoesNotAnswerForTheMember() throws Exception {
    Require.programs("nft");
    String output =
        run(
            """
            own; member 2 $stranger ./remote --name private
            nft 'add table ip t; add chain ip t c { type nat hook output priority -100; }
              add rule ip t c ip daddr 127.0.0.1 tcp dport 2379 dnat to 127.0.0.2'
            probe check --duration 2s --timeout 30s
            """);

    assertThat(output).contains("forwarded").doesNotContain("private").endsWith("exit 3\n");
  }

  @Concurrent
  @Test
  void aPodDoesNotAnswerForTheNode() throws Exception {
    String output =
        run(
            """
            in_other_network
            probe can-stop
            # The node has a stopped member, and its port is forwarded to the pod.
            mkdir -p /var/lib/etcd/member
            ./remote gateway start --endpoints 192.0.2.2:2379 --listen-addr 127.0.0.1:2379 >/dev/null 2>&1 &
            await etcdctl endpoint health
            probe check --local
            """);

    assertThat(output)
        .contains(
            "found only etcd (container, not this node's member)", "may lead to a container's etcd")
        .endsWith("exit 3\n");
  }

  @Concurrent
  @Test
  void aSidecarOfARemoteClusterHasNoLocalMember() throws Exception {
    String output =
        run(
            """
            in_other_network
            sidecar --endpoints 192.0.2.2:2379,192.0.2.2:1 --timeout 30s
            scraped() { curl -s --noproxy '*' -o status 127.0.0.1:9579/metrics && grep -q "$1" status; }
            await scraped 'member_reachable{member="default".* 1'
            grep -v '^#' status
            refused() { probe check --sidecar 127.0.0.1:9579 --local --timeout 30s >status; grep -e --local status; }
            await refused
            probe can-stop --sidecar 127.0.0.1:9579 --timeout 30s
            """);

    assertThat(output).doesNotContain("etcd_probe_local_member_info").endsWith("exit 3\n");
  }

  @Concurrent
  @Test
  void anotherUsersProcessesNeitherEndACommandNorHideAFullVolume() throws Exception {
    String output =
        run(
            """
            mkdir /var/lib/etcd; mount -t tmpfs -o size=150m,mode=700 volume /var/lib/etcd
            own; join 2; join 3
            mkdir -p fake/member/snap; cp /bin/sh fake/etcd
            fake() { $stranger fake/etcd -c 'sleep 300; :' "$@" >/dev/null 2>&1 & }
            urls() { seq -s , -f "http://$1:%g" 10000 13000; }
            fake --listen-client-urls=$(urls 0.0.0.0) --advertise-client-urls=$(urls 127.0.0.1)
            fake --listen-client-urls=http://127.0.0.1:2379 3>fake/member/snap/db 4>fake/$(printf %016d-%016d.wal 0 0)
            refused() { probe can-stop --endpoints 127.0.0.1:2379 >status; grep free status; }
            await refused
            cat status
            """);

    assertThat(output).contains("MB", "exit 2");
  }

  @Concurrent
  @Test
  void aMembersNameNeverBecomesACommand() throws Exception {
    String output =
        run(
            """
            own; join 2; join 3
            stop 3; member 3 ./remote --name 'm3 `echo name`' --data-dir m3.etcd; stop 3
            await etcdctl endpoint health
            probe check --timeout 30s
            """);

    assertThat(output).contains("m3 'echo name'").doesNotContainPattern("(?m)^ *echo name$");
  }

  private String run(String script) throws Exception {
    Require.root();
    Require.programs("unshare", "setpriv", "ip", "curl", "etcd", "etcdctl");
    List<String> node =
        List.of(
            "unshare",
            "--mount",
            "--net",
            "--pid",
            "--mount-proc",
            "--kill-child",
            "bash",
            "-c",
            NODE + script,
            "bash");
    Result result = ProbeProcess.start(scratch, node).await();
    assertThat(result.status()).as(result.out() + result.err()).isZero();
    return result.out();
  }
}
