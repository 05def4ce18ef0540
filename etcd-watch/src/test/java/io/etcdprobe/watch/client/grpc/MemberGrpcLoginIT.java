package io.etcdprobe.watch.client.grpc;

import static io.etcdprobe.testing.Waits.await;
import static io.etcdprobe.watch.client.grpc.GrpcTestSupport.answer;
import static io.etcdprobe.watch.client.grpc.GrpcTestSupport.error;
import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.member.ReadError;
import io.etcdprobe.core.member.ReadError.Kind;
import io.etcdprobe.core.member.ReadResult;
import io.etcdprobe.testing.AllVersions;
import io.etcdprobe.testing.EtcdBuild;
import io.etcdprobe.testing.EtcdMember;
import io.etcdprobe.testing.MemoryDirectory;
import io.etcdprobe.testing.Programs;
import io.etcdprobe.watch.client.access.Access;
import io.etcdprobe.watch.client.access.AccessException;
import io.etcdprobe.watch.client.access.Credentials;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests gRPC requests against a real member with authentication enabled. */
@AllVersions
@Timeout(180)
@ParameterizedClass(name = "{0}")
@MethodSource("io.etcdprobe.testing.EtcdBuild#all")
class MemberGrpcLoginIT {

  private static final String KEY = "/etcd-probe/canary";

  @TempDir(factory = MemoryDirectory.class)
  static Path directory;

  private static GrpcThreads threads;
  private static EtcdMember etcd;

  @Parameter EtcdBuild build;

  @BeforeParameterizedClassInvocation
  static void startMember(EtcdBuild given) throws Exception {
    given.require();
    Path home = Files.createTempDirectory(directory, "member");
    GrpcTestSupport.silenceLoggers();
    threads = new GrpcThreads();
    etcd = EtcdMember.launch(given, home, "--bcrypt-cost=4");
    try (MemberGrpc client = member(null, null)) {
      await("the member is the leader")
          .until(() -> !etcd.alive() || client.linearizableRead("a").ok());
    }
    etcd.ctl("user", "add", "root:rootpw");
    etcd.ctl("role", "add", "probe");
    etcd.ctl("role", "grant-permission", "--prefix=true", "probe", "readwrite", "/etcd-probe/");
    etcd.ctl("user", "add", "probe:right");
    etcd.ctl("user", "grant-role", "probe", "probe");
    etcd.ctl("user", "add", "nobody:right");
    etcd.ctl("user", "grant-role", "root", "root");
    etcd.ctl("user", "add", "admin:right");
    etcd.ctl("user", "grant-role", "admin", "root");
    etcd.ctl("auth", "enable");
  }

  @AfterParameterizedClassInvocation
  static void stopMember() {
    if (etcd != null) {
      etcd.close();
      threads.close();
      etcd = null;
    }
  }

  private static MemberGrpc member(@Nullable String user, @Nullable String password)
      throws AccessException {
    return new MemberGrpc(
        etcd.endpoint(),
        Credentials.of(new Access(null, null, null, null, user, password)),
        GrpcTestSupport.LONG_TIMEOUT,
        threads);
  }

  @Test
  void putsAndReadsAsUserWithMinimalPermissions() throws Exception {
    try (MemberGrpc member = member("probe", "right")) {
      long revision = answer(member.emptyWrite(KEY));
      assertThat(answer(member.linearizableRead(KEY))).isGreaterThanOrEqualTo(revision);
      assertThat(answer(member.serializableRead(KEY))).isGreaterThanOrEqualTo(revision);
      assertAllowedOrDenied(member.status(), Kind.FORBIDDEN, "require root");
      assertAllowedOrDenied(member.alarms(), Kind.FORBIDDEN, "require root");
      assertAllowedOrDenied(member.members(), Kind.FORBIDDEN, "require root");
    }
  }

  /** The cluster has only one member, so that member transfers the leadership to itself. */
  @Test
  void movesTheLeadershipWithTheRootRole() throws Exception {
    try (MemberGrpc admin = member("admin", "right");
        MemberGrpc probe = member("probe", "right")) {
      String id = answer(admin.status()).memberId();

      assertThat(answer(admin.moveLeader(id))).isEqualTo(id);
      if (build.toString().startsWith("etcd 3.5.30")) {
        assertThat(probe.moveLeader(id).error())
            .isEqualTo(
                new ReadError(
                    Kind.FORBIDDEN, "permission denied, because MoveLeader needs the root role"));
      }
    }
  }

  /**
   * Asserts that the request succeeded or was denied with the given error. etcd 3.4 must allow the
   * request, but later releases may deny it.
   */
  private void assertAllowedOrDenied(ReadResult<?> outcome, Kind refusal, String reason) {
    if (outcome.error() == null || build.toString().startsWith("etcd 3.4")) {
      answer(outcome);
    } else {
      assertThat(error(outcome, refusal).text()).contains(reason);
    }
  }

  @Test
  void reusesTokenAndConnection() throws Exception {
    try (Relay relay = new Relay(etcd.endpoint());
        MemberGrpc member =
            new MemberGrpc(
                relay.endpoint(),
                Credentials.of(new Access(null, null, null, null, "probe", "right")),
                GrpcTestSupport.LONG_TIMEOUT,
                threads)) {
      long before = logins();
      for (int i = 0; i < 50; i++) {
        answer(member.emptyWrite(KEY));
      }
      assertThat(relay.accepted()).isEqualTo(1);
      assertThat(logins()).isEqualTo(before + 1);
    }
  }

  /**
   * Returns the number of Authenticate requests that the member has received, according to its
   * metrics.
   */
  private static long logins() throws Exception {
    Pattern counter =
        Pattern.compile(
            "grpc_server_started_total\\{grpc_method=\"Authenticate\",[^}]*\\} ([0-9]+)");
    try (InputStream page = etcd.endpoint().resolve("/metrics").toURL().openStream()) {
      Matcher matcher = counter.matcher(new String(page.readAllBytes(), StandardCharsets.UTF_8));
      assertThat(matcher.find()).isTrue();
      return Long.parseLong(matcher.group(1));
    }
  }

  @Test
  void reportsWrongPassword() throws Exception {
    long before = logins();
    try (MemberGrpc member = member("probe", "wrong")) {
      for (int i = 0; i < 5; i++) {
        assertThat(error(member.emptyWrite(KEY), Kind.UNAUTHENTICATED).text())
            .contains("the user probe does not exist, or the password is wrong");
      }
      assertThat(logins()).as("a rejected login is not retried immediately").isEqualTo(before + 1);
      assertAllowedOrDenied(member.status(), Kind.UNAUTHENTICATED, "or the password is wrong");
    }
    try (MemberGrpc member = member("stranger", "right")) {
      error(member.linearizableRead(KEY), Kind.UNAUTHENTICATED);
    }
  }

  @Test
  void reportsThatUserIsRequiredWhenAuthenticationIsEnabled() throws Exception {
    try (MemberGrpc member = member(null, null)) {
      assertThat(error(member.emptyWrite(KEY), Kind.UNAUTHENTICATED).text())
          .contains("Pass --user and --password-file");
    }
  }

  @Test
  void reportsUserWithoutPermission() throws Exception {
    try (MemberGrpc member = member("nobody", "right")) {
      assertThat(error(member.emptyWrite(KEY), Kind.FORBIDDEN).text()).contains("the user nobody");
      error(member.serializableRead(KEY), Kind.FORBIDDEN);
    }
    try (MemberGrpc member = member("probe", "right")) {
      error(member.emptyWrite("/elsewhere"), Kind.FORBIDDEN);
    }
  }

  @Test
  void reauthenticatesAfterMemberRestart() throws Exception {
    try (MemberGrpc member = member("probe", "right");
        MemberGrpc stranger = member("probe", "right")) {
      answer(member.emptyWrite(KEY));
      etcd.kill();
      etcd.restart();
      await("the member accepts writes again").until(() -> stranger.emptyWrite(KEY).ok());
      answer(member.emptyWrite(KEY));
    }
  }

  @Test
  void reauthenticatesAfterAnotherEtcdUserIsAdded() throws Exception {
    try (MemberGrpc member = member("probe", "right")) {
      answer(member.emptyWrite(KEY));
      etcd.ctl("--user=root:rootpw", "user", "add", "another:pw");
      answer(member.emptyWrite(KEY));
      answer(member.linearizableRead(KEY));
    }
  }

  @Test
  void usesNewPasswordWhenPasswordFileChangesBeforePasswordInEtcd() throws Exception {
    Path file = Files.writeString(directory.resolve("password-1"), "first\n");
    etcd.ctl("--user=root:rootpw", "user", "add", "rotated-1:first");
    etcd.ctl("--user=root:rootpw", "user", "grant-role", "rotated-1", "probe");
    try (MemberGrpc member = reading("rotated-1", file)) {
      answer(member.emptyWrite(KEY));
      Files.writeString(file, "second\n");
      setPassword("rotated-1", "second");
      answer(member.emptyWrite(KEY));
    }
  }

  @Test
  void usesNewPasswordWhenPasswordInEtcdChangesBeforePasswordFile() throws Exception {
    Path file = Files.writeString(directory.resolve("password-2"), "first\n");
    etcd.ctl("--user=root:rootpw", "user", "add", "rotated-2:first");
    etcd.ctl("--user=root:rootpw", "user", "grant-role", "rotated-2", "probe");
    try (MemberGrpc member = reading("rotated-2", file)) {
      answer(member.emptyWrite(KEY));
      setPassword("rotated-2", "second");
      error(member.emptyWrite(KEY), Kind.UNAUTHENTICATED);
      long before = logins();
      Files.writeString(file, "");
      await("the empty password file is reported")
          .until(() ->
              String.valueOf(member.emptyWrite(KEY).error()).contains("has no password in its"));
      assertThat(logins()).as("the same password is not tried again").isEqualTo(before);
      Files.writeString(file, "second\n");
      await("the login succeeds").until(() -> member.emptyWrite(KEY).ok());
    }
  }

  private static MemberGrpc reading(String user, Path passwordFile) throws AccessException {
    Credentials credentials =
        Credentials.of(
            new Access(null, null, null, null, user, null, passwordFile),
            () -> 60 * System.nanoTime(), // At 60x speed, files are reread every 50ms.
            InstantSource.system());
    return new MemberGrpc(etcd.endpoint(), credentials, GrpcTestSupport.LONG_TIMEOUT, threads);
  }

  @Test
  void worksWithUserWhileAuthenticationIsTurnedOnAndOff(@TempDir Path data) throws Exception {
    try (EtcdMember open = EtcdMember.launch(build, data);
        MemberGrpc member =
            new MemberGrpc(
                open.endpoint(),
                Credentials.of(new Access(null, null, null, null, "probe", "right")),
                GrpcTestSupport.LONG_TIMEOUT,
                threads)) {
      await("the member is the leader")
          .until(() -> !open.alive() || member.linearizableRead("a").ok());
      answer(member.emptyWrite(KEY));

      open.ctl("user", "add", "root:rootpw");
      open.ctl("user", "add", "probe:right");
      open.ctl("user", "grant-role", "probe", "root");
      open.ctl("auth", "enable");
      answer(member.emptyWrite(KEY));
      open.ctl("--user=root:rootpw", "auth", "disable");
      answer(member.emptyWrite(KEY));
    }
  }

  /** Logs in as root and sets a user's password. */
  private void setPassword(String user, String password) throws Exception {
    ProcessBuilder builder =
        new ProcessBuilder(
            "sh",
            "-c",
            "printf %s \"$1\" | \"$2\" --endpoints=\"$3\" --user=root:rootpw user passwd \"$4\""
                + " --interactive=false",
            "sh",
            password,
            build.ctl().toString(),
            etcd.url(),
            user);
    builder.environment().put("ETCDCTL_API", "3");
    Programs.run(builder);
  }
}
