package io.etcdprobe.watch.client.access;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * Holds the credentials and trusted CAs for a cluster. Files are in PEM format. Keys are PKCS#8,
 * PKCS#1 or SEC 1, without a passphrase. {@link Credentials} loads the files and reloads them when
 * they are rotated.
 *
 * <p>If authentication is enabled, the probe needs a user. It authenticates with a password, or
 * with the common name of its client certificate if the members run with {@code
 * --client-cert-auth}. The user's role needs at least these permissions:
 *
 * <ul>
 *   <li>Canary put and reads need only {@code readwrite} on the prefix of the canary key: {@code
 *       etcdctl role grant-permission probe --prefix=true readwrite /etcd-probe/}
 *   <li>Alarms and the member list need no permission, except in the releases of March 2026 (3.5.28
 *       and the matching releases of other branches, GHSA-q8m4-xhhv-38mg), which require {@code
 *       root}. Later releases accept any user (etcd pull request 21538). Earlier releases require
 *       no user.
 *   <li>Status needs no permission, except in 3.4.42 to 3.4.45, 3.5.28 to 3.5.31 and 3.6.0 to
 *       3.6.11, which require {@code root}. Starting with 3.5.32, 3.6.12 and 3.7.0, any user is
 *       accepted (etcd pull requests 21666 and 21811). Releases before 3.4.42 and 3.5.28 require no
 *       user.
 * </ul>
 *
 * <p>If a release denies a request, the data is reported as unknown. A denied request does not
 * count as a problem of the member.
 *
 * <p>None of this is needed if authentication is disabled, which is how Kubernetes runs etcd. In
 * that case, a client certificate signed by the member's {@code --trusted-ca-file} has full access.
 *
 * @param trustedCa the CA certificates that verify the members' certificates, or null to use the
 *     JDK's trust store
 * @param certificate the client certificate with its chain, or null
 * @param key the client key, or null
 * @param serverName the name that the members' certificates must contain, or null to use the host
 *     of the endpoint
 * @param user the etcd user name, or null
 * @param password the user's password, or null
 * @param passwordFile a file with the password in its first line, as an alternative to {@code
 *     password}, or null
 * @param opener opens the CA, certificate and key files
 * @param verifiesServer false to accept any server certificate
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
    boolean verifiesServer) {

  /** The default settings, which use no client certificate and no user, and trust the JDK's CAs. */
  public static final Access PLAIN = new Access(null, null, null, null, null, null);

  /**
   * Creates settings for files that the user specified, which are opened with {@link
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
    this(trustedCa, certificate, key, serverName, user, password, passwordFile, opener, true);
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

  /**
   * Returns a copy with only the certificates. Use it for servers other than etcd, which must not
   * receive the password.
   */
  public Access certificates() {
    return new Access(trustedCa, certificate, key, null, null, null, null, opener, verifiesServer);
  }

  /** Returns a copy that accepts any server certificate. */
  public Access unverified() {
    return new Access(
        trustedCa, certificate, key, serverName, user, password, passwordFile, opener, false);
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
