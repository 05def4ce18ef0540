package io.etcdprobe.watch.client.access;

import io.etcdprobe.core.common.timing.NanoClock;
import io.etcdprobe.core.watch.member.ReadError;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.ReentrantLock;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * The contents of the files of an {@link Access}, reloaded when they change. Callers call {@link
 * #refresh} before each request, which reads the files again every few seconds. All members of a
 * cluster share one object.
 *
 * <p>Invalid files (half written, missing, a key of another certificate) are ignored: the old
 * content stays in use, and {@link #notices} has the reason until the files are valid again. Until
 * there is valid content, {@link #lacking} has the reason, and no request is possible.
 */
public final class Credentials {

  /** Shortest time between two checks of the files. */
  static final long CHECK_NANOS = Duration.ofSeconds(3).toNanos();

  /**
   * Certificate and key are written one after the other, so a single check with a mismatch is not
   * reported.
   */
  private static final int CHECKS_UNTIL_REPORTED = 2;

  private final Access access;
  private final NanoClock clock;
  private final InstantSource dayTime;
  private final ReentrantLock checking = new ReentrantLock();

  private volatile long checkedAt;
  private volatile Identity identity;
  private volatile @Nullable String password;
  private volatile List<String> faults = List.of();

  /** Why there is no valid content yet; null if there is. */
  private volatile @Nullable ReadError lacking;

  // Under the lock.
  private @Nullable AccessFiles files;
  private @Nullable SecretFile passwordFile;
  private int failedChecks;

  private Credentials(Access access, boolean patient, NanoClock clock, InstantSource dayTime)
      throws AccessException {
    access.requirePairs();
    this.access = access;
    this.clock = clock;
    this.dayTime = dayTime;
    this.checkedAt = clock.nanoTime();
    this.identity = Identity.NONE;
    this.password = access.password();
    try {
      readFiles();
      readPassword();
    } catch (AccessException unusable) {
      if (!patient || !unusable.passes()) {
        throw unusable;
      }
      this.faults = List.of(unusable.getMessage() + "; waiting for it");
      this.lacking = new ReadError(ReadError.Kind.TLS, String.valueOf(unusable.getMessage()));
    }
  }

  /**
   * Reads the files.
   *
   * @throws AccessException if they cannot be used
   */
  public static Credentials of(Access access) throws AccessException {
    return of(access, System::nanoTime, InstantSource.system());
  }

  /**
   * Reads the files, for a long-running process. It waits for a missing file and for a certificate
   * that is not valid yet or expired; see {@link #lacking}.
   *
   * @throws AccessException if the settings are wrong
   */
  public static Credentials awaited(Access access) throws AccessException {
    return awaited(access, System::nanoTime, InstantSource.system());
  }

  /** The same with the caller's clocks. */
  static Credentials awaited(Access access, NanoClock clock, InstantSource dayTime)
      throws AccessException {
    return new Credentials(access, true, clock, dayTime);
  }

  /**
   * Reads the files, with the caller's clocks.
   *
   * @param clock for the time between two checks
   * @param dayTime for the expiry of certificates
   * @throws AccessException if they cannot be used
   */
  public static Credentials of(Access access, NanoClock clock, InstantSource dayTime)
      throws AccessException {
    return new Credentials(access, false, clock, dayTime);
  }

  /** TLS for HTTP; a new object after a change of the certificate, the key or the CA. */
  public SSLContext sslContext() {
    return identity.http();
  }

  /**
   * Present problems with the files, a line each: an invalid file with the reason, or an expired
   * client certificate.
   */
  public List<String> notices() {
    refresh();
    List<String> notices = new ArrayList<>(faults);
    Instant end = identity.end();
    if (end != null && end.isBefore(dayTime.instant())) {
      notices.add("the client certificate " + access.certificate() + " expired at " + end);
    }
    return notices;
  }

  /**
   * Why no request is possible yet, as the files were never valid; null if requests are possible.
   * Checks the files again if due.
   */
  public @Nullable ReadError lacking() {
    if (lacking != null) {
      refresh();
    }
    return lacking;
  }

  /** When the client certificate expires; null without one. */
  public @Nullable Instant certificateEnd() {
    return identity.end();
  }

  /** Adds the problems with the files to an error that they may have caused. */
  public ReadError explained(ReadError error) {
    boolean concerned =
        switch (error.kind()) {
          case TLS, UNAUTHENTICATED -> true;
          case UNRESOLVABLE,
              REFUSED,
              NO_ROUTE,
              TIMEOUT,
              NO_CONNECTION,
              FORBIDDEN,
              NOT_ETCD,
              GARBAGE,
              TOO_LARGE,
              UNAVAILABLE,
              NO_SPACE,
              CORRUPT,
              OTHER ->
              false;
        };
    List<String> notices = concerned ? notices() : List.of();
    return notices.isEmpty()
        ? error
        : new ReadError(error.kind(), error.text() + "; " + String.join("; ", notices));
  }

  public Access access() {
    return access;
  }

  public Identity identity() {
    return identity;
  }

  /** The user's password; null without a user. */
  public @Nullable String password() {
    return password;
  }

  /** Reads the password again at once, after the known one was refused. */
  public @Nullable String passwordNow() {
    checking.lock();
    try {
      check();
    } finally {
      checking.unlock();
    }
    return password;
  }

  /**
   * Checks the files if due. Of several concurrent callers, one reads; the others continue with the
   * old content.
   */
  public void refresh() {
    if (clock.nanoTime() - checkedAt < CHECK_NANOS || !checking.tryLock()) {
      return;
    }
    try {
      if (clock.nanoTime() - checkedAt >= CHECK_NANOS) {
        check();
      }
    } finally {
      checking.unlock();
    }
  }

  private void check() {
    List<String> found = new ArrayList<>();
    try {
      readFiles();
    } catch (AccessException unusable) {
      found.add(kept(unusable));
    }
    try {
      readPassword();
    } catch (AccessException unusable) {
      found.add(kept(unusable));
    }
    if (found.isEmpty()) {
      lacking = null;
    }
    failedChecks = found.isEmpty() ? 0 : failedChecks + 1;
    faults =
        lacking == null && failedChecks < CHECKS_UNTIL_REPORTED ? List.of() : List.copyOf(found);
    checkedAt = clock.nanoTime();
  }

  private void readFiles() throws AccessException {
    AccessFiles before = files;
    AccessFiles now = before == null ? AccessFiles.read(access) : before.again();
    if (!now.equals(before)) {
      identity = Identity.of(now, access);
      files = now;
    }
  }

  private void readPassword() throws AccessException {
    SecretFile before = passwordFile;
    SecretFile now =
        before == null
            ? SecretFile.readIfGiven("the password file", access.passwordFile(), FileOpener.PLAIN)
            : before.again();
    if (now != null && !now.equals(before)) {
      password = firstLine(now);
      passwordFile = now;
    }
  }

  private String kept(AccessException unusable) {
    return unusable.getMessage()
        + (lacking == null ? " (still using the previous version)" : "; waiting for it");
  }

  private static String firstLine(SecretFile file) throws AccessException {
    String line = file.utf8().lines().findFirst().orElse("");
    if (line.isEmpty()) {
      throw file.fault("has no password in its first line", null);
    }
    return line;
  }
}
