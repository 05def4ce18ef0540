package io.etcdprobe.cli.canstop;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.cli.ProbeProcess;
import io.etcdprobe.cli.ProbeProcess.Result;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the errors that {@code can-stop} reports before it contacts a member. */
class CanStopUsageTest {

  @Test
  void rejectsAnEmptyMemberName() {
    Result result = ProbeProcess.inside("can-stop", "");

    assertThat(result.status()).isEqualTo(3);
    assertThat(result.err()).contains("MEMBER is empty");
  }

  @Test
  void requiresMemberNameForRemoteEndpoint() {
    Result result = ProbeProcess.inside("can-stop", "--endpoints=etcd.invalid:2379");

    assertThat(result.status()).isEqualTo(3);
    assertThat(result.err()).contains("name the member");
  }

  private static Result sidecar(int port, String... words) {
    List<String> all = new ArrayList<>(List.of("can-stop", "--sidecar=http://127.0.0.1:" + port));
    all.addAll(List.of(words));
    return ProbeProcess.inside(all.toArray(String[]::new));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "--purpose=drain|--purpose: invalid value 'drain'. Use restart, reboot, defrag, remove or",
        "--purpose=upgrade=4|--purpose: '4' is not a version",
        "--hold=1s|--hold must be between 30s and 1d.",
        "--hold=1m --release|--hold and --release cannot be used together",
        "--no-hold --hold=1m|--no-hold and --hold cannot be used together",
        "--holder= --hold=1m|--holder is empty",
        "--wait=5|'5' has no unit",
        "--sidecar=a:1 --hold=1m|--hold has no effect with --sidecar. Remove one of them.",
        "--sidecar=a:1 --move-leader|--move-leader has no effect with --sidecar",
        "--release --move-leader|--move-leader has no effect with --release",
        "--endpoints=ftp://a:1|is not a valid URL such as https://10.0.0.1:2379"
      })
  void printsOneLineErrorForInvalidOptions(String options, String reason) {
    List<String> words = new ArrayList<>(List.of("can-stop", "m1"));
    words.addAll(List.of(options.split(" ", -1)));

    Result result = ProbeProcess.inside(words.toArray(String[]::new));

    assertThat(result.status()).isEqualTo(3);
    assertThat(result.errLines()).hasSize(1);
    assertThat(result.err()).startsWith("etcd-probe: ").contains(reason);
  }

  @Test
  void reportsUnreachableSidecar() {
    Result closed = sidecar(1);

    assertThat(closed.status()).isEqualTo(3);
    assertThat(closed.errLines()).hasSize(1);
    assertThat(closed.err()).contains("no sidecar is listening");
  }
}
