package io.etcdprobe.watch.client.access;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * Credentials and trusted CAs for a cluster. Files are PEM. Keys are PKCS#8, PKCS#1 or SEC 1,
 * without a passphrase. {@link Credentials} hold the content of the files and follow their
 * rotation.
 *
 * <p>If the cluster has authentication on, the probe needs a user: by password, or by the common
 * name of its client certificate if members run with {@code --client-cert-auth}. The user's role
 * needs at least
 *
 * <ul>
 *   <li>canary put and reads: {@code readwrite} on the canary key's prefix, and no other
 *       permission. {@code etcdctl role grant-permission probe --prefix=true readwrite
 *       /etcd-probe/}
 *   <li>alarms and member list: no permission. The releases of March 2026 (3.5.28 and its siblings,
 *       GHSA-q8m4-xhhv-38mg) require {@code root}. Later ones require any user (etcd pull request
 *       21538). Earlier ones require not even a user.
 *   <li>status: no permission. 3.4.42 to 3.4.45, 3.5.28 to 3.5.31 and 3.6.0 to 3.6.11 require
 *       {@code root}. From 3.5.32, 3.6.12 and 3.7.0 on, any user will do (etcd pull requests 21666
 *       and 21811). Before 3.4.42 and 3.5.28, not even a user is required.
 * </ul>
 *
 * <p>Data that a release refuses stays unknown. A refusal is not a problem of the member.
 *
 * <p>None of this is needed if authentication is off, which is how Kubernetes runs etcd. There, a
 * client certificate signed by the member's {@code --trusted-ca-file} has all rights.
 *
 * @param trustedCa CA certificates for the members', or null for those of the JDK
 * @param certificate the client certificate with its chain, or null
 * @param key the client key, or null
 * @param serverName the name that the members' certificates must hold, or null for the endpoint's
 * @param user or null
 * @param password the user's, or null
 * @param passwordFile file whose first line is the user's password, instead of {@code password}; or
 *     null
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

  /** No certificate and no user, and the CAs that the JDK trusts. */
  public static final Access PLAIN = new Access(null, null, null, null, null, null);

  /** With files that the user named. */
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

  /** Creates an access that verifies the server's certificate. */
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

  /** With a password that does not change. */
  public Access(
      @Nullable Path trustedCa,
      @Nullable Path certificate,
      @Nullable Path key,
      @Nullable String serverName,
      @Nullable String user,
      @Nullable String password) {
    this(trustedCa, certificate, key, serverName, user, password, null);
  }

  /** The certificates alone, for a server that is not etcd: it must not get the password. */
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

  /** Without the password. */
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
