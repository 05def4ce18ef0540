package io.etcdprobe.watch.live.loop;

import io.etcdprobe.core.member.MemberInfo;
import io.etcdprobe.core.member.ReadError;
import io.etcdprobe.core.member.ReadResult;
import io.etcdprobe.core.member.StatusReading;
import io.etcdprobe.core.watch.sidecar.TcpConnection;
import io.etcdprobe.core.watch.window.NodeReading;
import io.etcdprobe.core.watch.window.NodeReading.Alone;
import io.etcdprobe.core.watch.window.NodeReading.Hung;
import io.etcdprobe.core.watch.window.NodeReading.Peer;
import io.etcdprobe.core.watch.window.NodeReading.Stopped;
import io.etcdprobe.core.watch.window.NodeReading.Waiting;
import io.etcdprobe.watch.client.access.ClientUrl;
import io.etcdprobe.watch.client.start.StartSettings;
import io.etcdprobe.watch.client.start.StoredMembers;
import io.etcdprobe.watch.timer.SleepClock;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.function.Supplier;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;

/**
 * Reads the flags and files of this node's member, and requests the member lists at peer ports. It
 * does nothing while the member serves clients together with other members. This class is not
 * thread-safe.
 */
final class NodeSampler implements AutoCloseable {

  private static final long SECOND = 1_000_000_000L;

  /** The most peers that one reading contacts. etcd recommends at most seven members. */
  private static final int MAX_PEERS = 8;

  private enum State {
    USUAL,
    ALONE,
    SILENT,
    DOWN
  }

  private final SleepClock clock;
  private final MemberSources sources;
  private final @Nullable LocalSource machine;
  private final Supplier<@Nullable Stopped> files;
  private boolean foundStopped;
  private State state = State.USUAL;
  private BackgroundRequest<NodeReading> request;
  private boolean settled = true;

  /**
   * Creates a sampler.
   *
   * @param machine the first endpoint's machine, or null if it is remote
   * @param files reads this node's member, and returns null unless it is stopped
   * @param stopped whether that member is known to be stopped. The first endpoint may then belong
   *     to another member
   */
  NodeSampler(
      SleepClock clock,
      MemberSources sources,
      @Nullable LocalSource machine,
      Supplier<@Nullable Stopped> files,
      boolean stopped) {
    this.clock = clock;
    this.sources = sources;
    this.machine = machine;
    this.files = files;
    this.foundStopped = stopped;
    this.request = new BackgroundRequest<>(clock);
  }

  /** Starts a new reading in the background if one is due, and returns the latest one. */
  NodeReading update(MemberSampler first) {
    State now = state(first.member);
    if (now != state) {
      state = now;
      request.cancel();
      request = new BackgroundRequest<>(clock);
    }
    ReadResult<NodeReading> latest = request.latest();
    NodeReading reading = latest == null ? null : latest.answer();
    settled = now == State.USUAL || latest != null;
    foundStopped &= reading == null || reading.stopped() != null;
    if (now != State.USUAL) {
      long nanos = interval(reading);
      request.refresh(nanos, nanos, () -> read(now, first));
    }
    return Objects.requireNonNullElse(reading, NodeReading.NONE);
  }

  private State state(WatchedMember member) {
    if (foundStopped) {
      return State.DOWN;
    }
    if (member.answers()) {
      List<MemberInfo> own = member.members.last();
      return machine != null && own != null && own.size() == 1 ? State.ALONE : State.USUAL;
    }
    ReadResult<?> raft = member.raft.latest();
    ReadError error = raft == null ? null : raft.error();
    if (error != null && error.kind() == ReadError.Kind.TIMEOUT) {
      return State.SILENT;
    }
    return error != null && machine != null ? State.DOWN : State.USUAL;
  }

  /** Returns a short interval while peers may cause a finding, so that it ends in time. */
  private long interval(@Nullable NodeReading last) {
    Alone alone = last == null ? null : last.alone();
    if (alone != null) {
      boolean suspect =
          !alone.callers().isEmpty() || alone.configured().stream().anyMatch(Peer::responds);
      return (suspect ? 2 : 60) * SECOND;
    }
    return switch (state) {
      case SILENT -> 3 * SECOND;
      case DOWN -> 10 * SECOND;
      case ALONE, USUAL -> 60 * SECOND;
    };
  }

  /** Returns whether the last update included everything that there is to read. */
  boolean settled() {
    return settled;
  }

  private ReadResult<NodeReading> read(State wanted, MemberSampler first)
      throws InterruptedException, ExecutionException {
    long start = clock.nanoTime();
    StartSettings flags =
        wanted == State.DOWN ? null : sources.startSettings(first.member.endpoint);
    Waiting waiting =
        wanted != State.SILENT
            ? null
            : flags == null ? waiting(first.member.endpoint) : waiting(flags);
    NodeReading reading =
        new NodeReading(
            wanted == State.ALONE && flags != null ? alone(flags, first) : null,
            waiting,
            wanted == State.DOWN ? files.get() : null,
            wanted == State.SILENT && waiting == null && flags != null ? hung(flags) : null);
    return ReadResult.answered(start, clock.nanoTime(), reading);
  }

  /** Asks the peers for the member list, because the disk with the local copy may hang too. */
  private @Nullable Hung hung(StartSettings flags) throws InterruptedException, ExecutionException {
    Map<String, String> peers = new LinkedHashMap<>(flags.initialPeers());
    callers(flags).forEach(peers::putIfAbsent);
    return request(peers).stream()
        .map(Peer::members)
        .flatMap(list ->
            list.stream()
                .filter(each -> each.hasPeerUrl(flags.peerUrls()))
                .map(self -> new Hung(self, list)))
        .findFirst()
        .orElse(null);
  }

  private @Nullable Alone alone(StartSettings flags, MemberSampler first)
      throws InterruptedException, ExecutionException {
    Map<String, String> named = flags.initialPeers();
    Map<String, String> calling = callers(flags);
    if (named.isEmpty() && calling.isEmpty()) {
      return null;
    }
    List<Peer> configured = request(named);
    calling.keySet().removeAll(named.keySet());
    List<Peer> callers = request(calling);
    // Read the own list last, because one of these peers may have just joined.
    List<MemberInfo> own = first.source.members().answer();
    StatusReading status = first.source.status().answer();
    return status == null || own == null || own.size() != 1
        ? null
        : new Alone(own.getFirst(), foundedAlone(status), flags.peerUrls(), configured, callers);
  }

  /**
   * Returns whether the member was the only one when its cluster was created. The cluster ID is a
   * hash of the initial members' IDs (api/membership/cluster.go, genID).
   */
  private static boolean foundedAlone(StatusReading status) {
    try {
      long id = Long.parseUnsignedLong(status.memberId(), 16);
      byte[] hash =
          MessageDigest.getInstance("SHA-1")
              .digest(ByteBuffer.allocate(Long.BYTES).putLong(id).array());
      return Long.toHexString(ByteBuffer.wrap(hash).getLong()).equals(status.clusterId());
    } catch (NoSuchAlgorithmException required) {
      throw new IllegalStateException(required);
    }
  }

  /**
   * Returns the probable peer URLs of the hosts that are connected to the member's peer port. The
   * first kubeadm node has no peers in its flags, but its former peers keep contacting it.
   */
  private Map<String, String> callers(StartSettings flags) {
    Map<String, String> callers = new LinkedHashMap<>();
    List<ClientUrl> own = flags.urls("initial-advertise-peer-urls");
    if (machine == null || own.isEmpty()) {
      return callers;
    }
    ClientUrl url = own.getFirst();
    try {
      for (TcpConnection tcp : machine.connections().read(Set.of(url.port()), List.of())) {
        String host = tcp.remoteAddress();
        if (tcp.open() && tcp.localPort() == url.port() && !PeerAddresses.local(host)) {
          callers.put(new ClientUrl(url.secure(), host, url.port()).toString(), host);
        }
      }
    } catch (IOException unavailable) {
      // The flags are then the only source of peers.
    }
    return callers;
  }

  /** Tries the default peer port of a member whose flags are unknown. */
  private @Nullable Waiting waiting(URI endpoint) throws InterruptedException {
    List<MemberInfo> members = sources.membersAtDefaultPeerPort(endpoint);
    return Discovery.onHost(members, endpoint)
        .map(self -> new Waiting(self, members, List.of(), 0))
        .orElse(null);
  }

  private @Nullable Waiting waiting(StartSettings flags)
      throws InterruptedException, ExecutionException {
    List<ClientUrl> listening = flags.urls("listen-peer-urls");
    if (listening.isEmpty()) {
      return null;
    }
    Peer own = request("", listening.getFirst().toString());
    if (!own.responds()) {
      return null;
    }
    String data = flags.value("data-dir");
    // The peers may have a CA of their own, as in k3s and RKE2.
    List<MemberInfo> members =
        own.error() == null || data == null ? own.members() : StoredMembers.members(Path.of(data));
    MemberInfo self =
        members.stream()
            .filter(each -> each.hasPeerUrl(flags.peerUrls()))
            .findAny()
            // After a change of address, the flags no longer match the member list.
            .or(() ->
                members.stream().filter(each -> each.name().equals(flags.value("name"))).findAny())
            .orElse(null);
    if (self == null) {
      return null;
    }
    Map<String, String> voters = new LinkedHashMap<>();
    members.stream()
        .filter(each -> !each.equals(self) && !each.learner())
        .sorted(Comparator.comparing(MemberInfo::displayName))
        .forEach(each ->
            each.peerUrls().stream()
                .filter(url -> ClientUrl.unusable(url) == null)
                .findFirst()
                .ifPresent(url -> voters.put(url, each.displayName())));
    List<Peer> peers = request(voters);
    // A member that joins does not know the client URLs yet, or that it is a learner.
    List<MemberInfo> complete =
        peers.stream()
            .map(Peer::members)
            .filter(theirs -> theirs.stream().anyMatch(each -> each.id().equals(self.id())))
            .findFirst()
            .orElse(members);
    return new Waiting(self, complete, peers, data == null ? 0 : receivedBytes(Path.of(data)));
  }

  /** etcd writes an incoming snapshot to member/snap/tmpNUMBER (snap/db.go, SaveDBFrom). */
  private static long receivedBytes(Path data) {
    try (DirectoryStream<Path> files =
        Files.newDirectoryStream(data.resolve("member/snap"), "tmp[0-9]*")) {
      // A transfer that was killed leaves its file behind.
      return StreamSupport.stream(files.spliterator(), false)
          .map(Path::toFile)
          .max(Comparator.comparingLong(File::lastModified))
          .map(File::length)
          .orElse(0L);
    } catch (IOException | DirectoryIteratorException unreadable) {
      return 0;
    }
  }

  /** Requests the member lists in parallel, given the peers' names by URL. */
  private List<Peer> request(Map<String, String> names)
      throws InterruptedException, ExecutionException {
    List<FutureTask<Peer>> tasks = new ArrayList<>();
    for (Map.Entry<String, String> peer : names.entrySet().stream().limit(MAX_PEERS).toList()) {
      Callable<Peer> call = () -> request(peer.getValue(), peer.getKey());
      FutureTask<Peer> task = new FutureTask<>(call);
      tasks.add(task);
      clock.start(Thread.ofVirtual().name("peer-port"), task);
    }
    List<Peer> peers = new ArrayList<>();
    for (FutureTask<Peer> task : tasks) {
      peers.add(task.get());
    }
    return peers;
  }

  private Peer request(String name, String url) throws InterruptedException {
    ReadResult<List<MemberInfo>> result = sources.peerMembers(url);
    return new Peer(
        name, url, Objects.requireNonNullElse(result.answer(), List.of()), result.error());
  }

  @Override
  public void close() {
    request.cancel();
  }
}
