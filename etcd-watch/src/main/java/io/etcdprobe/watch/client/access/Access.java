package io.etcdprobe.watch.client.access;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * Holds the credentials and trusted CAs for a cluster. Files are in PEM format. Keys are PKCS#8,
 * PKCS#1 or SEC 1, without a passphrase. {@link Credentials} loads the files and reloads them when
 * they are rotated.
 *
 * <p>If authentication is enabled, the probe needs a user. It authenticates with a password. If the
 * members run with {@code --client-cert-auth}, it can use the common name of its client certificate
 * instead.
 *
 * <p>The probe's test writes and reads need only {@code readwrite} on the prefix of the test key:
 * {@code etcdctl role grant-permission probe --prefix=true readwrite etcd-probe/}
 *
 * <p>Alarms and the member list require {@code root} in the releases of March 2026 (3.5.28 and the
 * matching releases of other branches, GHSA-q8m4-xhhv-38mg). Later releases accept any user (etcd
 * pull request 21538). Earlier releases require no user.
 *
 * <p>Status requires {@code root} in 3.4.42 to 3.4.45, 3.5.28 to 3.5.31 and 3.6.0 to 3.6.11.
 * Starting with 3.5.32, 3.6.12 and 3.7.0, any user is accepted (etcd pull requests 21666 and
 * 21811). Releases before 3.4.42 and 3.5.28 require no user.
 *
 * <p>If a member denies a request, the data is reported as unknown. A denied request does not count
 * as a problem of the member.
 *
 * <p>Kubernetes runs etcd with authentication disabled, so no user or role is needed there. A
 * client certificate has full access if it is signed by a CA in the member's {@code
 * --trusted-ca-file}.
 *
 * @param trustedCa the CA certificates that verify the members' certificates, or null to use the
 *     JDK's trust store
 * @param certificate the client certificate with its chain, or null
 * @param key the client key, or null
 * @param serverName the name that the members' certificates must contain, or null to use the host
 *     of the endpoint
 * @param user the etcd user name, or null
 * @param password the user's password, or null
 * @param passwordFile a file with the password in its first line, or null. It is an alternative to
 *     {@code password}.
 * @param opener opens the CA, certificate and key files
 * @param verifiesServer false to accept any server certificate
 * @param names finds the members' addresses
 */
public record Access(
    @Nullable Path trustedCa,
    @Nullable Path certificate,
    @Nullable Path key,
    @Nullable String serverName,
    @Nullable String user,
    @Nullable String password,
    @Nullable Path passwordFile,
    FileOpener opener,
    boolean verifiesServer,
    NameService names) {

  /** The default settings, which use no client certificate and no user, and trust the JDK's CAs. */
  public static final Access PLAIN = new Access(null, null, null, null, null, null);

  /**
   * Creates settings for files that the user specified. The files are opened with {@link
   * FileOpener#PLAIN}.
   */
  public Access(
      @Nullable Path trustedCa,
      @Nullable Path certificate,
      @Nullable Path key,
      @Nullable String serverName,
      @Nullable String user,
      @Nullable String password,
      @Nullable Path passwordFile) {
    this(trustedCa, certificate, key, serverName, user, password, passwordFile, FileOpener.PLAIN);
  }

  /** Creates settings that verify the server's certificate. */
  public Access(
      @Nullable Path trustedCa,
      @Nullable Path certificate,
      @Nullable Path key,
      @Nullable String serverName,
      @Nullable String user,
      @Nullable String password,
      @Nullable Path passwordFile,
      FileOpener opener) {
    this(
        trustedCa,
        certificate,
        key,
        serverName,
        user,
        password,
        passwordFile,
        opener,
        true,
        NameService.SYSTEM);
  }

  /** Creates settings with a fixed password instead of a password file. */
  public Access(
      @Nullable Path trustedCa,
      @Nullable Path certificate,
      @Nullable Path key,
      @Nullable String serverName,
      @Nullable String user,
      @Nullable String password) {
    this(trustedCa, certificate, key, serverName, user, password, null);
  }

  /** Returns a copy that accepts any server certificate. */
  public Access unverified() {
    return new Access(
        trustedCa,
        certificate,
        key,
        serverName,
        user,
        password,
        passwordFile,
        opener,
        false,
        names);
  }

  void requirePairs() throws AccessException {
    if (certificate != null && key == null) {
      throw new AccessException("the certificate " + certificate + " needs its key file");
    }
    if (key != null && certificate == null) {
      throw new AccessException("the key " + key + " needs its certificate file");
    }
    boolean secret = password != null || passwordFile != null;
    if (user != null && !secret) {
      throw new AccessException("the user " + user + " needs a password");
    }
    if (user == null && secret) {
      throw new AccessException("the password needs a user");
    }
    if (password != null && passwordFile != null) {
      throw new AccessException("set a password or a password file, not both");
    }
  }

  /** Returns a description that omits the password. */
  @Override
  public String toString() {
    return "Access[trustedCa="
        + trustedCa
        + ", certificate="
        + certificate
        + ", key="
        + key
        + ", serverName="
        + serverName
        + ", user="
        + user
        + ", passwordFile="
        + passwordFile
        + "]";
  }
}
