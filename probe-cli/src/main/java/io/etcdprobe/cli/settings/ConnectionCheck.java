package io.etcdprobe.cli.settings;

import io.etcdprobe.cli.common.Environment;
import io.etcdprobe.cli.common.UsageException;
import io.etcdprobe.core.common.installation.ClientPort;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.look.LocalPorts;
import io.etcdprobe.core.member.Certificate;
import io.etcdprobe.core.member.CertificateChain;
import io.etcdprobe.core.member.MemberInfo;
import io.etcdprobe.core.member.ReadError;
import io.etcdprobe.core.member.ReadResult;
import io.etcdprobe.core.member.StatusReading;
import io.etcdprobe.export.text.StepText;
import io.etcdprobe.fsync.ProbeException;
import io.etcdprobe.fsync.host.look.Processes;
import io.etcdprobe.fsync.host.look.Sockets;
import io.etcdprobe.watch.client.access.ClientUrl;
import io.etcdprobe.watch.discovery.EtcdFinder;
import io.etcdprobe.watch.discovery.LocalEndpoint;
import io.etcdprobe.watch.discovery.LocalEtcd;
import io.etcdprobe.watch.live.loop.Canary;
import io.etcdprobe.watch.live.loop.MemberSource;
import io.etcdprobe.watch.live.loop.MemberSources;
import io.etcdprobe.watch.trace.Input;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Distinguishes a wrong endpoint or a missing certificate from a member that is down. */
final class ConnectionCheck {

  /**
   * How much longer to wait for a slow endpoint after another endpoint has responded. This limit
   * applies only if the slow endpoint is not in the member list.
   */
  private static final Duration GRACE = Duration.ofSeconds(5);

  private static final Input<Boolean> PASSED = Input.of("connection check", Boolean.class);

  /** The longest search for the processes that own sockets. */
  private static final Duration OWNERS = Duration.ofSeconds(2);

  private static final int PEER_PORT = 2380;
  private static final int CONNECT_MILLIS = 500;

  /** The errors that a gRPC request gets from a port that serves only HTTP. */
  private static final Set<ReadError.Kind> HTTP_ONLY =
      Set.of(ReadError.Kind.OTHER, ReadError.Kind.NOT_ETCD);

  /**
   * The response of one endpoint. {@code members} is empty if the endpoint did not return a member
   * list.
   */
  private record Reply(URI endpoint, ReadResult<StatusReading> status, List<MemberInfo> members) {

    ClientUrl url() {
      return ClientUrl.of(endpoint);
    }

    boolean failedWith(ReadError.Kind kind) {
      ReadError error = status.error();
      return error != null && error.kind() == kind;
    }

    /**
     * Returns whether the request reached a gRPC server. This is true even if the server then
     * rejected the request or hung.
     */
    boolean reached() {
      ReadError error = status.error();
      return error == null
          || switch (error.kind()) {
            case TIMEOUT, UNAVAILABLE, UNAUTHENTICATED, FORBIDDEN, NO_SPACE, CORRUPT -> true;
            case UNRESOLVABLE, REFUSED, NO_ROUTE, NO_CONNECTION, TLS -> false;
            case NOT_ETCD, GARBAGE, TOO_LARGE, OTHER -> false;
          };
    }

    boolean isFrom(MemberInfo member) {
      StatusReading answer = status.answer();
      return answer != null && answer.memberId().equals(member.id());
    }

    /** Returns the error message without its leading endpoint and method name. */
    String reason() {
      return Objects.requireNonNull(status.error()).reason();
    }
  }

  private final Environment environment;
  private final Target target;
  private final MemberSources sources;
  private final List<URI> given;

  ConnectionCheck(Environment environment, Target target, MemberSources sources)
      throws UsageException {
    this.environment = environment;
    this.target = target;
    this.given = target.settings().endpoints();
    this.sources = sources;
  }

  /**
   * Runs the check described in {@link AccessOptions#checkConnection}.
   *
   * @param allowExpired whether to pass if a certificate for one of the connections has expired, or
   *     if the login is refused
   * @param open returns a client that is already connecting to an endpoint, or null if there is
   *     none
   */
  void run(boolean allowExpired, Function<URI, @Nullable MemberSource> open)
      throws ProbeException, InterruptedException {
    environment
        .inputs()
        .request(
            PASSED,
            () -> {
              List<Reply> replies = check(allowExpired, open);
              if (!allowExpired) {
                requireLogin(replies, open);
              }
              return true;
            });
  }

  private EtcdFinder finder() {
    return environment.machine().finder();
  }

  private List<Reply> check(boolean allowExpired, Function<URI, @Nullable MemberSource> open)
      throws ProbeException, InterruptedException {
    List<Reply> replies = query(given, open);
    if (replies.stream().noneMatch(Reply::reached) && rejected(replies.getFirst().url())) {
      throw new ProbeException(
          StepText.line(
              "etcd listens at "
                  + replies.getFirst().url().authority()
                  + ", but a firewall rule rejects connections",
              ClientPort.unblock(given.getFirst().toString())));
    }
    if (replies.stream().noneMatch(Reply::reached)
        && replies.stream().anyMatch(reply -> reply.failedWith(ReadError.Kind.NO_CONNECTION))) {
      LocalEtcd local = target.local();
      if (local != null && local.running()) {
        // The local etcd is running but does not respond. So the address is correct, and the member
        // must be hanging.
        return replies;
      }
      if (!sources.membersAtDefaultPeerPort(given.getFirst()).isEmpty()) {
        // A member that waits for a quorum responds only at its peer port.
        return replies;
      }
      // Retry, because a process's first connection is slow on a busy machine.
      replies = query(given);
    }
    if (replies.stream().noneMatch(Reply::reached)) {
      if (certificateExpired(replies)) {
        if (allowExpired) {
          return replies;
        }
        Step check = Step.run("To see which one, and how to renew it", "sudo etcd-probe check");
        throw new ProbeException(
            StepText.line(
                "cannot connect to %s, because a certificate has expired"
                    .formatted(replies.getFirst().url().authority()),
                target.installation(environment).fit(List.of(check))));
      }
      throw new ProbeException(
          explain(replies.getFirst())
              + (replies.size() > 1 ? " The other endpoints failed too." : ""));
    }
    if (!replies.stream().allMatch(Reply::reached) && members(replies).isEmpty()) {
      // Retry, because the member list is missing. Its request may have timed out only because the
      // first connection was slow.
      replies = query(given);
    }
    checkAgainstMembers(replies);
    return replies;
  }

  /** Throws if etcd wants another login. Many releases give their status without one. */
  private void requireLogin(List<Reply> replies, Function<URI, @Nullable MemberSource> open)
      throws ProbeException {
    for (Reply reply : replies) {
      if (reply.status.ok() || reply.failedWith(ReadError.Kind.UNAUTHENTICATED)) {
        MemberSource shared = open.apply(reply.endpoint);
        ReadError error;
        try (MemberSource own = shared == null ? sources.source(reply.endpoint) : null) {
          error =
              Objects.requireNonNullElse(shared, own).serializableRead(Canary.DEFAULT_KEY).error();
        }
        if (error != null && error.kind() == ReadError.Kind.UNAUTHENTICATED) {
          throw new ProbeException(error.reason() + ".");
        }
        return;
      }
    }
  }

  /** Returns whether the local member listens at a URL, and connections are refused anyway. */
  private boolean rejected(ClientUrl url) {
    LocalEtcd local = target.local();
    if (local == null || !local.running() || !LocalEndpoint.isListening(url)) {
      return false;
    }
    try (Socket socket = new Socket(Proxy.NO_PROXY)) {
      socket.connect(new InetSocketAddress(url.host(), url.port()), CONNECT_MILLIS);
      return false;
    } catch (IOException failed) {
      return failed instanceof ConnectException && LocalEndpoint.isListening(url);
    }
  }

  /**
   * Returns whether a handshake with a client port failed while the member's certificate, our own
   * or one of their CAs has expired.
   */
  private boolean certificateExpired(List<Reply> replies) throws InterruptedException {
    for (Reply reply : replies) {
      ClientUrl url = reply.url();
      if (!url.secure()
          || reply.failedWith(ReadError.Kind.NO_CONNECTION)
          || url.port() == PEER_PORT
          || finder().otherPort(url) != null) {
        continue;
      }
      try (MemberSource source = sources.source(reply.endpoint)) {
        List<Certificate> server = source.certificates(url.toString()).answer();
        CertificateChain own = source.clientCertificate();
        if (server != null && (expired(server) || (own != null && expired(own.certificates())))) {
          return true;
        }
      }
    }
    return false;
  }

  private static boolean expired(List<Certificate> chain) {
    return chain.stream().anyMatch(certificate -> certificate.expired(Instant.now()));
  }

  private void checkAgainstMembers(List<Reply> replies)
      throws ProbeException, InterruptedException {
    List<MemberInfo> members = members(replies);
    for (Reply reply : replies) {
      if (isListed(reply.endpoint, members)) {
        continue;
      }
      for (MemberInfo member : members) {
        if (TargetFinder.has(member.peerUrls(), reply.url()) && !member.clientUrls().isEmpty()) {
          throw new ProbeException(
              "%s is the peer port of %s. Use its client URL, %s."
                  .formatted(
                      reply.url().authority(),
                      member.displayName(),
                      member.clientUrls().getFirst()));
        }
      }
      // An endpoint from a stopped member's database is not the user's mistake.
      if (!reply.reached()
          && target.settings().endpointsGiven()
          && !members.isEmpty()
          && accountedFor(members, replies)
          && !query(List.of(reply.endpoint)).getFirst().reached()) {
        throw new ProbeException(
            "%s does not respond and is not a member of the cluster. Fix or remove it. The members are at %s."
                .formatted(
                    reply.url().authority(),
                    members.stream()
                        .flatMap(member -> member.clientUrls().stream().limit(1))
                        .collect(Collectors.joining(", "))));
      }
    }
  }

  /**
   * Returns whether every member can be located. A member is located if it matches an endpoint that
   * the user gave, or responds at its advertised URL.
   *
   * <p>If a member cannot be located, an unknown endpoint is not necessarily a mistake. The member
   * may be down, and the endpoint may be another address of that member.
   */
  private boolean accountedFor(List<MemberInfo> members, List<Reply> replies)
      throws InterruptedException {
    // If all given endpoints use TLS, skip the member list's URLs without TLS. Otherwise a password
    // could be sent in clear text.
    boolean secure = given.stream().allMatch(endpoint -> ClientUrl.of(endpoint).secure());
    for (MemberInfo member : members) {
      if (replies.stream().noneMatch(reply -> reply.isFrom(member))
          && given.stream().noneMatch(endpoint -> isListed(endpoint, List.of(member)))) {
        List<URI> urls =
            member.clientUrls().stream()
                .filter(url -> ClientUrl.unusable(url) == null)
                .filter(url -> !secure || ClientUrl.of(url).secure())
                .map(URI::create)
                .toList();
        if (query(urls).stream().noneMatch(reply -> reply.isFrom(member))) {
          return false;
        }
      }
    }
    return true;
  }

  private static List<MemberInfo> members(List<Reply> replies) {
    return replies.stream()
        .map(Reply::members)
        .max(Comparator.comparingInt(List::size))
        .orElse(List.of());
  }

  private static boolean isListed(URI endpoint, List<MemberInfo> members) {
    return members.stream()
        .anyMatch(member -> TargetFinder.has(member.clientUrls(), ClientUrl.of(endpoint)));
  }

  /**
   * Queries all endpoints in parallel and returns their replies in the same order. Does not wait
   * for an endpoint if another reply lists it as a member, because its address is then known to be
   * correct.
   */
  private List<Reply> query(List<URI> endpoints) throws InterruptedException {
    return query(endpoints, _ -> null);
  }

  private List<Reply> query(List<URI> endpoints, Function<URI, @Nullable MemberSource> open)
      throws InterruptedException {
    BlockingQueue<Reply> queue = new LinkedBlockingQueue<>();
    for (URI endpoint : endpoints) {
      MemberSource shared = open.apply(endpoint);
      Thread.ofPlatform()
          .daemon()
          .name("connect")
          .start(() -> queue.add(shared == null ? query(endpoint) : query(endpoint, shared)));
    }
    List<Reply> replies = new ArrayList<>();
    List<URI> pending = new ArrayList<>(endpoints);
    while (!pending.isEmpty()) {
      Reply next =
          replies.stream().anyMatch(Reply::reached)
              ? queue.poll(GRACE.toNanos(), TimeUnit.NANOSECONDS)
              : queue.take();
      if (next == null) {
        break;
      }
      replies.add(next);
      pending.remove(next.endpoint);
      pending.removeIf(endpoint -> isListed(endpoint, members(replies)));
    }
    replies.sort(Comparator.comparingInt(reply -> endpoints.indexOf(reply.endpoint)));
    return replies;
  }

  private Reply query(URI endpoint) {
    try (MemberSource source = sources.source(endpoint)) {
      return query(endpoint, source);
    }
  }

  private static Reply query(URI endpoint, MemberSource source) {
    try {
      ReadResult<StatusReading> status = source.status();
      ReadError error = status.error();
      if (error != null && HTTP_ONLY.contains(error.kind()) && source.metrics().ok()) {
        // Retry to get a clearer error. After the successful metrics request, the MemberSource
        // knows that the port serves only HTTP.
        status = source.status();
      }
      List<MemberInfo> members = status.ok() ? source.members().answer() : null;
      return new Reply(endpoint, status, members == null ? List.of() : members);
    } catch (InterruptedException | RuntimeException failed) {
      ReadError error = new ReadError(ReadError.Kind.OTHER, failed.toString());
      return new Reply(endpoint, ReadResult.failed(0, 0, error), List.of());
    }
  }

  private String explain(Reply reply) {
    ClientUrl url = reply.url();
    LocalEtcd local = target.local();
    if (reply.failedWith(ReadError.Kind.REFUSED)) {
      String refused = refused(url, local);
      if (refused != null) {
        return refused;
      }
    }
    if (reply.reason().equals(ReadError.NO_LOCAL_PORT)) {
      return "cannot connect to %s: %s"
          .formatted(
              url.authority(),
              new Sockets(Processes.SYSTEM, OWNERS)
                  .usedUpPorts()
                  .map(LocalPorts::text)
                  .orElse(
                      reply.reason()
                          + ". Check that this machine has an address of that IP version."));
    }
    String use = finder().otherPort(url);
    if (use != null) {
      return "%s is etcd's %s port. Use its client port, usually 2379."
          .formatted(url.authority(), use);
    }
    EtcdFinder.Found found = finder().at(url);
    if (found != null
        && found.obstacle() != null
        && !target.settings().given(ClusterOptions.CERT)) {
      return found.obstacle();
    }
    if (found != null && !url.secure() && ClientUrl.of(found.etcd().endpoint()).secure()) {
      return url.authority() + " requires TLS. Use " + found.etcd().endpoint() + ".";
    }
    return "cannot connect to %s: %s.%s"
        .formatted(
            url.authority(),
            reply.reason(),
            url.port() == PEER_PORT
                ? " Port 2380 is usually for peers, and 2379 for clients."
                : "");
  }

  /**
   * Returns a message that explains why a connection was refused. The message is based on the state
   * of the local etcd. Returns null if that state explains nothing.
   */
  private @Nullable String refused(ClientUrl url, @Nullable LocalEtcd local) {
    if (local != null && EtcdFinder.same(ClientUrl.of(local.endpoint()), url)) {
      return local.running()
          ? "%s is running, but refuses connections at %s. Check its log: `%s`"
              .formatted(local.name(), url.authority(), local.logCommand())
          : "%s is not running on this machine. Check why it exited: `%s`"
              .formatted(local.name(), local.logCommand());
    }
    if (!target.settings().endpointsGiven()) {
      return target instanceof Target.Stopped
          ? url.authority() + " refuses connections."
          : "no etcd found on this machine. Pass the address of a member with --endpoints.";
    }
    EtcdFinder.Found only = LocalEndpoint.isLocal(url) ? finder().ofNode() : null;
    return only == null || !only.etcd().running()
        ? null
        : "cannot connect to %s: connection refused. The etcd on this machine listens at %s."
            .formatted(url.authority(), only.etcd().endpoint());
  }
}
