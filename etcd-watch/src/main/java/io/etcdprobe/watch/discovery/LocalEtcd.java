package io.etcdprobe.watch.discovery;

import io.etcdprobe.core.common.text.OneLine;
import io.etcdprobe.core.common.timing.ElectionTiming;
import io.etcdprobe.core.member.MemberInfo;
import io.etcdprobe.watch.client.access.Access;
import io.etcdprobe.watch.client.start.StoredMembers;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An etcd member on this machine. See docs/reference/discovery.md for how it is found.
 *
 * @param distribution "kubeadm", "RKE2", "Debian package", "Docker" and so on, or empty if unknown
 * @param ofNode whether this is the node's own member, and not that of a container or an ordinary
 *     user
 * @param running whether etcd is running. It is false if the member's data exists but etcd is
 *     stopped or has crashed
 * @param endpoint the member's client URL
 * @param dataDirectory the data directory to show to the user, or null if unknown
 * @param usableWalDirectory a directory that we may open and write to, on the same volume as the
 *     WAL. It is usually the data directory. It is null if there is no such directory or we lack
 *     the permission
 * @param log where the installation keeps etcd's log. {@link EtcdFinder#log} also finds a file that
 *     the running member writes to
 * @param access the CA, and a client certificate that the member accepts
 * @param timing the member's heartbeat interval and election timeout, or null if unknown
 */
public record LocalEtcd(
    String distribution,
    boolean ofNode,
    boolean running,
    URI endpoint,
    @Nullable Path dataDirectory,
    @Nullable Path usableWalDirectory,
    LogSource log,
    Access access,
    @Nullable ElectionTiming timing) {

  /** Returns a command that prints the recent log, such as {@code journalctl -u etcd -n 50}. */
  public String logCommand() {
    return log.command();
  }

  /** Returns "etcd (kubeadm)", or "etcd" if the distribution is unknown. */
  public String name() {
    return "etcd" + label();
  }

  /** Returns " (kubeadm)", " (Docker, not this node's member)" or an empty string. */
  public String label() {
    return distribution.isEmpty()
        ? ""
        : " (" + distribution + (ofNode ? "" : ", not this node's member") + ")";
  }

  /** Returns a copy that does not run. */
  public LocalEtcd stopped() {
    return new LocalEtcd(
        distribution,
        ofNode,
        false,
        endpoint,
        dataDirectory,
        usableWalDirectory,
        log,
        access,
        timing);
  }

  /** Returns the IDs in the member's WAL, or null if it cannot be read. */
  public StoredMembers.@Nullable Owner storedOwner() {
    if (usableWalDirectory != null && !usableWalDirectory.equals(dataDirectory)) {
      return StoredMembers.owner(usableWalDirectory);
    }
    return dataDirectory == null ? null : StoredMembers.owner(dataDirectory.resolve("member/wal"));
  }

  /** Returns the members in the database, or none if it is missing, unreadable or damaged. */
  public List<MemberInfo> storedMembers() {
    return dataDirectory == null ? List.of() : StoredMembers.members(dataDirectory);
  }

  /** Returns whether this is an earlier member after a restart, with the same URL or data. */
  boolean continues(LocalEtcd earlier) {
    return ofNode
        && (endpoint.equals(earlier.endpoint)
            || (dataDirectory != null && dataDirectory.equals(earlier.dataDirectory)));
  }

  /** Returns a one-line description of the member for the user. */
  public String summary() {
    return OneLine.of(
        (running ? "Found " + name() + " at " + endpoint : "Found " + name() + ", not running")
            + (dataDirectory == null ? "" : ", data in " + dataDirectory));
  }
}
