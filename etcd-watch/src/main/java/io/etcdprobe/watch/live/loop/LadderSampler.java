package io.etcdprobe.watch.live.loop;

import io.etcdprobe.core.member.Climb;
import io.etcdprobe.core.member.Climb.Rung;
import io.etcdprobe.core.member.MemberInfo;
import io.etcdprobe.core.member.ReadError.Kind;
import io.etcdprobe.core.member.ReadResult;
import io.etcdprobe.core.watch.fact.Reach;
import io.etcdprobe.core.watch.sidecar.TcpConnection;
import io.etcdprobe.core.watch.window.ClusterWindow;
import io.etcdprobe.core.watch.window.LadderReading;
import io.etcdprobe.core.watch.window.LadderReading.Unserved;
import io.etcdprobe.core.watch.window.MemberWindow;
import io.etcdprobe.fsync.host.facts.ProcFs;
import io.etcdprobe.fsync.host.facts.SmallFile;
import io.etcdprobe.watch.client.access.ClientUrl;
import io.etcdprobe.watch.client.access.HostResolver;
import io.etcdprobe.watch.client.access.NameService;
import io.etcdprobe.watch.client.http.Detours;
import io.etcdprobe.watch.client.http.Ladder;
import io.etcdprobe.watch.client.start.StartSettings;
import io.etcdprobe.watch.timer.SleepClock;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Climbs the {@link Ladder} to the members that cannot be reached, in the background. While all can
 * be reached, it connects to nothing, and a member's node only looks up the peers' host names and
 * checks its {@link OwnClientUrls} once a minute. This class is not thread-safe.
 */
final class LadderSampler implements AutoCloseable {

  private static final long SECOND = 1_000_000_000L;

  /** Limits the threads. etcd recommends at most seven members, and each has two ports. */
  private static final int MAX_TARGETS = 16;

  private static final int MAX_HOSTS_BYTES = 256_000;

  /**
   * A URL to try.
   *
   * @param symptoms changes whenever the last result may be outdated
   */
  private record Target(String url, Rung top, String id, String symptoms) {}

  private record Result(List<Target> targets, LadderReading reading) {}

  private final SleepClock clock;
  private final MemberSources sources;
  private final @Nullable LocalSource machine;
  private final URI local;
  private final Map<String, Ladder> ladders = new ConcurrentHashMap<>();
  private BackgroundRequest<Result> request;
  private BackgroundRequest<Optional<Unserved>> ownUrls;
  private boolean ownUrlsRead;
  private List<Target> wanted = List.of();
  private long wantedSince;

  /** The URLs that the last {@link #reading} covered. */
  private Set<String> covered = Set.of();

  /**
   * Creates a sampler.
   *
   * @param machine the machine of the member at {@code local}, or null if it is remote
   */
  LadderSampler(SleepClock clock, MemberSources sources, @Nullable LocalSource machine, URI local) {
    this.clock = clock;
    this.sources = sources;
    this.machine = machine;
    this.local = local;
    this.request = new BackgroundRequest<>(clock);
    this.ownUrls = new BackgroundRequest<>(clock);
  }

  /** Returns the latest results for the URLs that are still of interest. */
  LadderReading reading() {
    Result last = request.answer();
    covered =
        (last == null ? List.<Target>of() : last.targets)
            .stream()
                .filter(done -> wanted.stream().anyMatch(now -> same(done, now)))
                .map(Target::url)
                .collect(Collectors.toSet());
    Optional<Unserved> checked = ownUrls.answer();
    ownUrlsRead = checked != null;
    Unserved unserved = checked == null ? null : checked.orElse(null);
    return last == null || covered.isEmpty()
        ? new LadderReading(List.of(), null, unserved)
        : new LadderReading(
            last.reading.climbs().stream().filter(each -> covered.contains(each.url())).toList(),
            last.reading.own(),
            unserved);
  }

  private static boolean same(Target one, Target other) {
    return one.url.equals(other.url) && one.top == other.top;
  }

  /**
   * Starts the climbs that are due.
   *
   * @return whether the last {@link #reading} lacks a result that is on its way
   */
  boolean refresh(ClusterWindow window) {
    boolean checking = refreshOwnUrls(window);
    return refreshClimbs(window) || checking;
  }

  private boolean refreshOwnUrls(ClusterWindow window) {
    MemberInfo self =
        window.members().stream()
            .filter(each -> each.endpoint().equals(local.toString()))
            .filter(each -> !each.raft().isEmpty() && each.raft().getLast().ok())
            .flatMap(each -> window.membership().member(each.id()).stream())
            .findFirst()
            .orElse(null);
    Optional<Unserved> last = ownUrls.answer();
    if (machine == null || self == null) {
      if (last != null) {
        // The member may come back with other flags.
        ownUrls.cancel();
        ownUrls = new BackgroundRequest<>(clock);
      }
      return false;
    }
    LocalSource node = machine;
    ownUrls.refresh(
        (last == null || last.isEmpty() ? 60 : 5) * SECOND,
        10 * SECOND,
        () -> {
          long start = clock.nanoTime();
          StartSettings flags = sources.startSettings(local);
          Optional<Unserved> found =
              flags == null
                  ? Optional.empty()
                  : OwnClientUrls.find(self.id(), self.clientUrls(), flags, new ThisNode(node));
          return ReadResult.answered(start, clock.nanoTime(), found);
        });
    return !ownUrlsRead && (ownUrls.running() || ownUrls.answer() != null);
  }

  private final class ThisNode implements OwnClientUrls.Node {
    private final LocalSource node;

    ThisNode(LocalSource node) {
      this.node = node;
    }

    @Override
    public List<InetAddress> ownAddresses(ClientUrl url)
        throws IOException, TimeoutException, InterruptedException {
      List<InetAddress> own = new ArrayList<>();
      HostResolver resolver = new HostResolver(url, NameService.SYSTEM);
      for (InetSocketAddress each : resolver.addresses(sources.timeout().toNanos())) {
        if (NetworkInterface.getByInetAddress(each.getAddress()) == null) {
          return List.of();
        }
        own.add(each.getAddress());
      }
      return own;
    }

    @Override
    public List<InetAddress> listeners(int port) throws IOException {
      return node.connections().read(Set.of(port), List.of()).stream()
          .filter(tcp -> tcp.state() == TcpConnection.State.LISTENING)
          .map(tcp -> InetAddress.ofLiteral(tcp.localAddress()))
          .toList();
    }

    @Override
    public boolean refuses(ClientUrl url) throws InterruptedException {
      return ladder(url.toString()).climb(Rung.TCP, "").failedWith(Kind.REFUSED);
    }
  }

  private boolean refreshClimbs(ClusterWindow window) {
    List<Target> targets = targets(window);
    wantedSince = targets.equals(wanted) ? wantedSince : clock.nanoTime();
    if (targets.isEmpty() && !wanted.isEmpty()) {
      // These results must not be taken for those of the next failure.
      request.cancel();
      request = new BackgroundRequest<>(clock);
      ladders.clear();
    }
    wanted = targets;
    if (targets.isEmpty()) {
      return false;
    }
    Result last = request.answer();
    boolean onlyNames = targets.stream().allMatch(each -> each.top == Rung.NAME);
    long interval =
        last == null || !last.targets.equals(targets)
            ? 0
            : onlyNames && last.reading.climbs().isEmpty()
                ? 60 * SECOND
                : Math.clamp((clock.nanoTime() - wantedSince) / 10, 2 * SECOND, 10 * SECOND);
    List<MemberInfo> listed = window.membership().listed();
    request.refresh(interval, 10 * SECOND, () -> read(targets, listed));
    return request.running() && !targets.stream().map(Target::url).allMatch(covered::contains);
  }

  private List<Target> targets(ClusterWindow window) {
    Map<String, String> suspects = Reach.suspects(window);
    List<Target> targets = new ArrayList<>();
    for (MemberWindow member : window.members()) {
      Climb client = Reach.fails(member, window) ? Reach.of(member, window).client() : null;
      if (client != null) {
        // Our own requests take the steps above TCP, and a timeout can come from the resolver.
        Rung top = client.connected() ? Rung.NAME : Rung.TCP;
        targets.add(new Target(member.endpoint(), top, "", ""));
      }
    }
    for (MemberInfo member : window.membership().listed()) {
      // The certificate at the secure URL is read anyway, so ours goes to no new address.
      String url =
          Stream.concat(Stream.ofNullable(member.securePeerUrl()), member.peerUrls().stream())
              .findFirst()
              .orElse("");
      String symptoms = suspects.get(member.id());
      if (symptoms != null || machine != null) {
        Rung top = symptoms == null ? Rung.NAME : Rung.SERVING;
        targets.add(new Target(url, top, member.id(), Objects.toString(symptoms, "")));
      }
    }
    return targets.stream().filter(this::allowed).limit(MAX_TARGETS).toList();
  }

  private boolean allowed(Target target) {
    if (ClientUrl.unusable(target.url) != null) {
      return false;
    }
    ClientUrl url = ClientUrl.of(target.url);
    return (target.top != Rung.NAME || !url.numeric())
        && sources.credentials().access().names().refusal(url) == null;
  }

  private ReadResult<Result> read(List<Target> targets, List<MemberInfo> listed)
      throws InterruptedException, ExecutionException {
    long start = clock.nanoTime();
    ladders.keySet().retainAll(targets.stream().map(Target::url).toList());
    List<FutureTask<Climb>> tasks = new ArrayList<>();
    for (Target target : targets) {
      Ladder ladder = ladders.computeIfAbsent(target.url, this::ladder);
      FutureTask<Climb> task = new FutureTask<>(() -> ladder.climb(target.top, target.id));
      tasks.add(task);
      clock.start(Thread.ofVirtual().name("ladder"), task);
    }
    List<Climb> all = new ArrayList<>();
    try {
      for (FutureTask<Climb> task : tasks) {
        all.add(task.get());
      }
    } finally {
      tasks.forEach(task -> task.cancel(true));
    }
    Set<String> addresses = new HashSet<>();
    listed.stream()
        .flatMap(each -> each.peerUrls().stream())
        .filter(url -> ClientUrl.unusable(url) == null)
        .map(ClientUrl::of)
        .filter(ClientUrl::numeric)
        .forEach(url -> addresses.add(InetAddress.ofLiteral(url.host()).getHostAddress()));
    all.forEach(each -> addresses.add(each.address()));
    // A name that resolves says nothing about its port.
    List<Climb> climbs =
        withDetours(targets, all).stream()
            .filter(each -> each.error() != null || each.rung() != Rung.NAME)
            .toList();
    boolean failed = climbs.stream().anyMatch(each -> each.error() != null);
    LadderReading reading = new LadderReading(climbs, failed ? own(climbs, addresses) : null);
    return ReadResult.answered(start, clock.nanoTime(), new Result(targets, reading));
  }

  /** Compares the routes to silent peers with the local member's own peer address. */
  private List<Climb> withDetours(List<Target> targets, List<Climb> climbs) {
    StartSettings flags =
        machine == null || climbs.stream().noneMatch(each -> each.failedWith(Kind.NO_CONNECTION))
            ? null
            : sources.startSettings(local);
    if (flags == null) {
      return climbs;
    }
    List<String> peerUrls =
        targets.stream().filter(each -> !each.id.isEmpty()).map(Target::url).toList();
    List<String> hosts =
        Stream.concat(
                flags.peerUrls().stream().map(url -> Climb.of(url, null).host()),
                climbs.stream().filter(each -> peerUrls.contains(each.url())).map(Climb::address))
            .toList();
    Detours detours = Detours.read();
    // A client URL may be on a network of its own.
    return climbs.stream()
        .map(each -> hosts.contains(each.address()) ? detours.explain(each, hosts) : each)
        .toList();
  }

  private Ladder ladder(String url) {
    return new Ladder(
        url, sources.credentials(), sources.timeout(), () -> ProcFs.SYSTEM.lines("net/arp"));
  }

  /**
   * Reads the sockets of the local member. Returns null if it has none in this namespace.
   *
   * @param listed the addresses that the members' URLs lead to
   */
  private LadderReading.@Nullable Own own(List<Climb> climbs, Set<String> listed)
      throws InterruptedException {
    StartSettings flags = machine == null ? null : sources.startSettings(local);
    if (machine == null || flags == null) {
      return null;
    }
    List<ClientUrl> listening = flags.urls("listen-peer-urls");
    Set<Integer> ports = new HashSet<>(listening.stream().map(ClientUrl::port).toList());
    List<TcpConnection> peers;
    List<TcpConnection> clients;
    try {
      peers = ports.isEmpty() ? List.of() : machine.connections().read(ports, List.of());
      clients = machine.connections().read(Set.of(ClientUrl.of(local).port()), List.of());
    } catch (IOException unavailable) {
      return null;
    }
    List<String> listeners =
        Stream.concat(peers.stream(), clients.stream())
            .filter(tcp -> tcp.state() == TcpConnection.State.LISTENING)
            .map(LadderSampler::listener)
            .distinct()
            .sorted()
            .toList();
    // A member writes to the streams that its peers have opened, at least every 1.7s.
    List<String> sendsTo =
        peers.stream()
            .filter(tcp -> tcp.open() && ports.contains(tcp.localPort()))
            .filter(tcp -> tcp.sending().sentSegments() > tcp.receiving().segments())
            .filter(tcp -> tcp.sending().timeouts() == 0)
            .filter(tcp -> tcp.sending().acknowledgedAgoNanos() < 2 * SECOND)
            .map(TcpConnection::remoteAddress)
            .distinct()
            .toList();
    // The certificate matters only if the member is not where its peers look for it.
    boolean elsewhere =
        climbs.stream().anyMatch(each -> each.from().equals(each.address()) && !each.connected());
    return listeners.isEmpty()
        ? null
        : new LadderReading.Own(
            local.toString(),
            listeners,
            ports.stream().sorted().map(String::valueOf).toList(),
            flags.peerUrls(),
            elsewhere && !listening.isEmpty() && listening.getFirst().secure()
                ? ladder(listening.getFirst().toString()).climb(Rung.CERTIFICATE, "").names()
                : List.of(),
            sendsTo.size(),
            sendsTo.stream()
                .filter(each -> !listed.contains(InetAddress.ofLiteral(each).getHostAddress()))
                .limit(MAX_TARGETS)
                .toList(),
            inHostsFile(climbs));
  }

  private static List<String> inHostsFile(List<Climb> climbs) {
    List<String> names =
        climbs.stream()
            .filter(each -> each.error() != null && !each.numeric())
            .map(Climb::host)
            .distinct()
            .toList();
    String text = names.isEmpty() ? null : SmallFile.head(Path.of("/etc/hosts"), MAX_HOSTS_BYTES);
    List<String> words =
        text == null ? List.of() : List.of(text.replaceAll("#.*", "").split("\\s+"));
    return names.stream().filter(name -> words.stream().anyMatch(name::equalsIgnoreCase)).toList();
  }

  private static String listener(TcpConnection tcp) {
    boolean any = InetAddress.ofLiteral(tcp.localAddress()).isAnyLocalAddress();
    return (any ? "*" : tcp.localAddress()) + ":" + tcp.localPort();
  }

  @Override
  public void close() {
    request.cancel();
    ownUrls.cancel();
  }
}
