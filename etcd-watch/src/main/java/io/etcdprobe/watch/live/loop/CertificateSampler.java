package io.etcdprobe.watch.live.loop;

import io.etcdprobe.core.look.CertificateFault;
import io.etcdprobe.core.member.Certificate;
import io.etcdprobe.core.member.CertificateChain;
import io.etcdprobe.core.member.CertificateChain.Use;
import io.etcdprobe.core.member.MemberInfo;
import io.etcdprobe.core.member.PeerCertificate;
import io.etcdprobe.core.member.ReadResult;
import io.etcdprobe.core.watch.fact.PeerReachability;
import io.etcdprobe.core.watch.window.MemberWindow;
import io.etcdprobe.watch.timer.SleepClock;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Reads the certificates at the members' client and peer URLs. Each later read needs a new TLS
 * handshake, because an open connection keeps using its original certificate. On a member's node,
 * it also reads the certificate files, which include those of clients such as the API server.
 *
 * <p>Certificates are read hourly, and more often when they are due for renewal. Otherwise, the
 * probe could warn about a certificate that has already been replaced. This class is not
 * thread-safe.
 */
final class CertificateSampler implements AutoCloseable {

  private static final Duration LONGEST = Duration.ofHours(1);
  private static final Duration SHORTEST = Duration.ofMinutes(1);
  private static final Duration ON_DEMAND = Duration.ofSeconds(30);
  private static final Duration ON_DEMAND_RETRY = Duration.ofSeconds(2);
  private static final Duration FAULTS = Duration.ofSeconds(5);

  private final SleepClock clock;
  private final ClusterMembers members;
  private final boolean onNode;
  private final BackgroundRequest<List<CertificateChain>> files;
  private final BackgroundRequest<List<CertificateFault>> faults;

  /** The certificate requests, by URL. */
  private Map<String, BackgroundRequest<List<Certificate>>> requests = Map.of();

  CertificateSampler(SleepClock clock, ClusterMembers members, boolean onNode) {
    this.clock = clock;
    this.members = members;
    this.onNode = onNode;
    this.files = new BackgroundRequest<>(clock);
    this.faults = new BackgroundRequest<>(clock);
  }

  /** Identifies a member's https URL. The certificate is read from this URL. */
  private record Target(Use use, String member, String url) {}

  private List<Target> targets() {
    List<Target> targets = new ArrayList<>();
    for (WatchedMember member : members.met()) {
      if ("https".equals(member.endpoint.getScheme()) && member.raft.latest() != null) {
        targets.add(new Target(Use.SERVER, member.displayName(), member.endpoint.toString()));
      }
    }
    for (MemberInfo member : members.listed()) {
      String url = member.securePeerUrl();
      if (url != null) {
        targets.add(new Target(Use.PEER, member.displayName(), url));
      }
    }
    return targets;
  }

  /**
   * Returns the client of an arbitrary member. It does not matter which client is used. Every
   * client can read the certificate at any URL, even if the client's own member is not responding.
   */
  private MemberSource source() {
    return members.samplers().iterator().next().source;
  }

  /**
   * Reads the certificates again in the background if it is time to do so. Returns the most
   * recently read certificate chains. A peer certificate is omitted if the other members do not
   * check its validity dates, as with {@code --peer-auto-tls}.
   *
   * @param onDemand whether a {@code can-stop} check is in progress. If so, peer certificates are
   *     read more often.
   */
  List<CertificateChain> update(List<MemberWindow> windows, Instant now, boolean onDemand) {
    MemberSource source = source();
    List<Target> targets = targets();
    List<CertificateChain> local = onNode && !targets.isEmpty() ? files(source, now) : List.of();
    List<CertificateChain> chains = new ArrayList<>(local);
    // The faults are those of all peer certificates, so one chain carries them.
    local.stream()
        .filter(chain -> chain.use() == Use.PEER)
        .findFirst()
        .ifPresent(chain -> chains.set(chains.indexOf(chain), withFaults(chain, windows)));
    Map<String, BackgroundRequest<List<Certificate>>> current = new LinkedHashMap<>();
    for (Target target : targets) {
      BackgroundRequest<List<Certificate>> request =
          requests.getOrDefault(target.url, new BackgroundRequest<>(clock));
      current.put(target.url, request);
      List<Certificate> chain = request.answer();
      // etcd rereads its files for each handshake, so a file has the same certificate as the port.
      boolean known =
          local.stream()
              .anyMatch(file -> file.use() == target.use && file.member().equals(target.member));
      if (chain != null
          && !known
          && (target.use != Use.PEER || PeerCertificate.of(chain).verified())) {
        chains.add(new CertificateChain(target.use, target.member, target.url, chain));
      }
      MemberSource reader =
          members.samplers().stream()
              .filter(each -> each.member.endpoint.toString().equals(target.url))
              .map(each -> each.source)
              .findFirst()
              .orElse(source);
      boolean urgent = onDemand && target.use == Use.PEER;
      request.refresh(
          (urgent ? ON_DEMAND : interval(chain == null ? List.of() : chain, now)).toNanos(),
          (urgent ? ON_DEMAND_RETRY : SHORTEST).toNanos(),
          () -> reader.certificates(target.url));
    }
    requests = current;
    CertificateChain own = source.clientCertificate();
    if (own != null && !current.isEmpty() && local.stream().noneMatch(file -> same(file, own))) {
      chains.add(own);
    }
    return chains;
  }

  /** Adds the faults to the local member's peer certificate, but only while it misses a peer. */
  private CertificateChain withFaults(CertificateChain chain, List<MemberWindow> windows) {
    if (windows.stream()
        .filter(each -> each.name().equals(chain.member()))
        .noneMatch(each -> PeerReachability.missesPeer(each, windows, clock.nanoTime()))) {
      return chain;
    }
    MemberSource source = source();
    URI endpoint = members.first().endpoint;
    faults.refresh(FAULTS.toNanos(), FAULTS.toNanos(), () -> source.certificateFaults(endpoint));
    return chain.with(Objects.requireNonNullElse(faults.answer(), List.of()));
  }

  private static boolean same(CertificateChain one, CertificateChain other) {
    return one.certificates().getFirst().equals(other.certificates().getFirst());
  }

  /** Returns the chains in the local member's files, and rereads them if it is time to do so. */
  private List<CertificateChain> files(MemberSource source, Instant now) {
    WatchedMember member = members.first();
    List<CertificateChain> chains = Objects.requireNonNullElse(files.answer(), List.of());
    List<Certificate> all =
        chains.stream().flatMap(chain -> chain.certificates().stream()).toList();
    files.refresh(
        interval(all, now).toNanos(),
        SHORTEST.toNanos(),
        () -> source.certificateFiles(member.endpoint));
    return chains.stream().map(chain -> chain.of(member.displayName())).toList();
  }

  /**
   * Returns how long to wait before reading the certificate chain again. The wait ends when the
   * first certificate in the chain is overdue for renewal. It is at least one minute and at most
   * one hour.
   */
  private static Duration interval(List<Certificate> chain, Instant now) {
    long seconds =
        chain.stream()
            .mapToLong(each -> Duration.between(now, each.overdueAt()).toSeconds())
            .min()
            .orElse(0);
    return Duration.ofSeconds(Math.clamp(seconds, SHORTEST.toSeconds(), LONGEST.toSeconds()));
  }

  /**
   * Returns a map from member ID to the certificate at the member's peer URL. Each value is the
   * result of the latest read.
   */
  Map<String, ReadResult<PeerCertificate>> ofPeers() {
    Map<String, ReadResult<PeerCertificate>> results = new HashMap<>();
    for (MemberInfo member : members.listed()) {
      Stream.ofNullable(member.securePeerUrl())
          .flatMap(url -> Stream.ofNullable(requests.get(url)))
          .flatMap(request -> Stream.ofNullable(request.latest()))
          .forEach(result -> results.put(member.id(), result.map(PeerCertificate::of)));
    }
    return results;
  }

  /** Returns whether a request is in progress. */
  boolean busy() {
    return files.running()
        || faults.running()
        || requests.values().stream().anyMatch(BackgroundRequest::running);
  }

  @Override
  public void close() {
    files.cancel();
    faults.cancel();
    requests.values().forEach(BackgroundRequest::cancel);
  }
}
