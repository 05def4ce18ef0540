package io.etcdprobe.watch.discovery;

import io.etcdprobe.fsync.ProbeException;
import io.etcdprobe.fsync.host.EtcdProcess;
import io.etcdprobe.watch.client.access.ClientUrl;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Lists the etcd processes on this machine. Every search goes through this class, so that another
 * process can neither hide the {@linkplain EtcdProcess#ofNode node's member} nor take its place.
 *
 * @param proc the proc file system
 * @param nodeUsers the IDs of the users that may run the node's member
 */
record LocalProcesses(Path proc, Set<Long> nodeUsers) {
  /** The number of other processes whose options one search reads. */
  private static final int MAX_OTHERS = 16;

  /** Returns the node's members. There is usually at most one. */
  List<EtcdProcess> ofNode() {
    return find(EtcdProcess::ofNode, Integer.MAX_VALUE);
  }

  /**
   * Returns the other etcd processes, such as those of containers and ordinary users.
   *
   * @throws ProbeException if there are too many to read
   */
  List<EtcdProcess> others() throws ProbeException {
    List<EtcdProcess> others = find(process -> !process.ofNode(), MAX_OTHERS + 1);
    if (others.size() > MAX_OTHERS) {
      throw new ProbeException(
          "many etcd processes are running here, and none is this node's member. Choose one with"
              + " --endpoints.");
    }
    return others;
  }

  /** Returns a process that has the database of a data directory open. */
  Optional<EtcdProcess> using(Path data) {
    return find(process -> process.usesData(data), 1).stream().findAny();
  }

  /**
   * Searches for the process at an endpoint. Other processes are read only if none of the node's
   * members matches, and only if the kernel confirms that the endpoint can be theirs.
   *
   * @param match returns a result if the options of a process name the endpoint, or else null
   * @return the results, either all from the node's members or all from other processes
   */
  <T> List<T> at(ClientUrl endpoint, Function<EtcdProcess, @Nullable T> match) {
    List<T> found = matches(ofNode(), match);
    if (!found.isEmpty()) {
      return found;
    }
    return matches(
        find(process -> !process.ofNode() && owns(process, endpoint), MAX_OTHERS), match);
  }

  private static <T> List<T> matches(
      List<EtcdProcess> processes, Function<EtcdProcess, @Nullable T> match) {
    return processes.stream().<T>flatMap(each -> Stream.ofNullable(match.apply(each))).toList();
  }

  /** Returns whether the process's user listens at a URL, or its container has the address. */
  boolean owns(EtcdProcess process, ClientUrl url) {
    if (process.inOurNetwork()) {
      return listener(url).equals(OptionalLong.of(process.owner().uid()));
    }
    return !process.isRootless()
        && !LocalEndpoint.isLocal(url)
        && process.addresses().contains(url.host());
  }

  /** Returns the ID of the user that listens at a URL, unless it may run the node's member. */
  OptionalLong stranger(ClientUrl url) {
    return listener(url).stream().filter(uid -> !mayRunMember(uid)).findAny();
  }

  boolean mayRunMember(long uid) {
    return nodeUsers.contains(uid)
        || ofNode().stream().anyMatch(member -> member.owner().uid() == uid);
  }

  /** Returns an error message if a URL of this machine leads to another etcd, or else null. */
  @Nullable String portTaken(ClientUrl url) {
    OptionalLong user = stranger(url);
    if (user.isPresent()) {
      return "a process of user %d listens at %s, and it is not this node's member. Find it: `sudo ss -ltnp sport = :%d`"
          .formatted(user.getAsLong(), url.authority(), url.port());
    }
    // With TLS, the member's CA rules out other servers, and etcd would log the test connection.
    if (!url.secure() && ServerEnd.forwarded(url)) {
      return "connections to %s are forwarded, so they do not reach this node's member. To use that server anyway, pass --endpoints."
          .formatted(url.authority());
    }
    // If a container's etcd is visible, the node's member would be too. So the port is forwarded.
    boolean published =
        ofNode().isEmpty()
            && !find(process -> !process.inOurNetwork() && !process.isRootless(), 1).isEmpty()
            && LocalEndpoint.accepts(url);
    return published
        ? "this node's member is not running, and %s may lead to a container's etcd. To use it anyway, pass --endpoints."
            .formatted(url.authority())
        : null;
  }

  /** Returns the ID of the user that listens at a URL of this machine, or empty if none does. */
  OptionalLong listener(ClientUrl url) {
    return LocalEndpoint.listener(proc, url);
  }

  private List<EtcdProcess> find(Predicate<EtcdProcess> filter, int limit) {
    return EtcdProcess.find(proc, nodeUsers, filter.and(LocalProcesses::isMember), limit);
  }

  /** Excludes k3s without etcd, and the proxies that OpenShift runs next to a member. */
  private static boolean isMember(EtcdProcess process) {
    List<String> line = process.commandLine();
    return process.isK3s()
        ? process.dataDirectory() != null
        : !line.isEmpty()
            && (line.size() < 2 || !Set.of("grpc-proxy", "gateway").contains(line.get(1)));
  }
}
