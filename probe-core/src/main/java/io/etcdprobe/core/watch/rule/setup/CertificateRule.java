package io.etcdprobe.core.watch.rule.setup;

import io.etcdprobe.core.common.installation.Installation;
import io.etcdprobe.core.common.installation.InstallationKind;
import io.etcdprobe.core.common.text.OneLine;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.common.text.Where;
import io.etcdprobe.core.common.text.WordList;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.look.CertificateFault;
import io.etcdprobe.core.member.Certificate;
import io.etcdprobe.core.member.CertificateChain;
import io.etcdprobe.core.member.CertificateChain.Use;
import io.etcdprobe.core.watch.Thresholds;
import io.etcdprobe.core.watch.fact.Facts;
import io.etcdprobe.core.watch.fact.PeerReachability;
import io.etcdprobe.core.watch.rule.Rule;
import io.etcdprobe.core.watch.rule.Suspicion;
import io.etcdprobe.core.watch.window.MemberWindow;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reports certificates that have expired or whose renewal is overdue ({@link Certificate}). Open
 * connections keep working after a certificate expires, so the problem stays hidden until a client
 * or peer reconnects. A problem with a CA or with a client certificate that is not from a member's
 * node is reported for the cluster. Also reports a faulty peer certificate of the local member.
 */
public final class CertificateRule implements Rule {

  /** The common name of kubeadm's CA for etcd (kubeadm, certlist.go). */
  private static final String KUBEADM_CA = "etcd-ca";

  /** kubeadm's client certificates, by common name. */
  private static final Set<String> KUBEADM_CLIENTS =
      Set.of("kube-etcd-healthcheck-client", "kube-apiserver-etcd-client");

  private static final String KUBEADM_DIRECTORY = "/etc/kubernetes/pki/etcd/";

  /** The parent of the directories in which k3s and RKE2 keep their certificates. */
  private static final String RANCHER_DIRECTORY = "/var/lib/rancher/";

  /** Certificates that expire within this time of each other are described together. */
  private static final Duration TOGETHER = Duration.ofMinutes(1);

  private static final Step RENEW_CA =
      Step.of("Renew the CA, then restart each member and client, one at a time.")
          .as(Step.Action.RESTART)
          .on(Where.Role.EACH_MEMBER);

  /** A certificate that is due for renewal, and the chain that contains it. */
  private record Due(CertificateChain chain, Certificate certificate, boolean authority) {}

  @Override
  public List<Suspicion> suspect(Facts facts) {
    Instant now = facts.window().now();
    Map<String, List<Due>> byMember = new LinkedHashMap<>();
    for (CertificateChain chain : facts.window().certificates()) {
      for (int i = 0; i < chain.certificates().size(); i++) {
        Certificate certificate = chain.certificates().get(i);
        if (!now.isBefore(certificate.overdueAt())) {
          byMember
              .computeIfAbsent(i > 0 ? Finding.CLUSTER : chain.member(), it -> new ArrayList<>())
              .add(new Due(chain, certificate, i > 0));
        }
      }
    }
    return Stream.concat(
            byMember.entrySet().stream()
                .map(entry -> suspicion(entry.getKey(), entry.getValue(), now)),
            facts.window().certificates().stream().flatMap(chain -> faulty(chain, facts)))
        .toList();
  }

  /** A fault needs a symptom, because the peers' settings decide whether they reject it. */
  private static Stream<Suspicion> faulty(CertificateChain chain, Facts facts) {
    List<MemberWindow> all = facts.window().members();
    return all.stream()
        .filter(member -> !chain.faults().isEmpty() && member.name().equals(chain.member()))
        .filter(member -> PeerReachability.missesPeer(member, all, facts.window().nowNanos()))
        .map(member ->
            Suspicion.of(
                    member,
                    Cause.CERTIFICATE,
                    facts.cannotSpare(member) ? Severity.CRITICAL : Severity.WARNING)
                .text(
                    "it is not connected to all peers, and its peer certificate "
                        + defect(chain.faults().getFirst()))
                .evidence("certificate_faults", chain.faults().size(), chain.source())
                .advice(
                    CertificateFault.fixes(chain.faults()).stream()
                        .map(fix -> fix.on(member.name()))
                        .toList())
                .asMeasured()
                .after(Thresholds.CONFIRM_NANOS));
  }

  private static String defect(CertificateFault fault) {
    return switch (fault.kind()) {
      case KEY -> "has no usable key";
      case ISSUER -> "is not from a CA that it trusts";
      case NAME -> "lacks the host of its peer URL";
      case USAGE, GATEWAY_USAGE -> "lacks the usage " + fault.needs();
    };
  }

  private static Suspicion suspicion(String member, List<Due> found, Instant now) {
    List<Due> due =
        found.stream().sorted(Comparator.comparing(it -> it.certificate.notAfter())).toList();
    Due first = due.getFirst();
    boolean imminent = due.stream().anyMatch(it -> !now.isBefore(it.certificate.imminentAt()));
    return Suspicion.of(
            member, Cause.CERTIFICATE_EXPIRY, imminent ? Severity.CRITICAL : Severity.WARNING)
        .text(text(due, now))
        .evidence(
            "seconds_until_expiry",
            Duration.between(now, first.certificate.notAfter()).toSeconds(),
            first.chain.source())
        .advice(advice(due, now))
        // Wait briefly, because a member has a temporary name until the member list is read.
        .after(Thresholds.LASTING_NANOS);
  }

  /** Describes the certificates, which must be sorted by expiry. */
  private static String text(List<Due> due, Instant now) {
    Instant first = due.getFirst().certificate.notAfter();
    List<Due> together =
        due.stream()
            .takeWhile(it ->
                it.certificate.notAfter().isBefore(first.plus(TOGETHER))
                    && it.certificate.expired(now) == first.isBefore(now))
            .toList();
    List<String> names = together.stream().map(CertificateRule::name).distinct().toList();
    String left = rounded(Duration.between(now, first).abs());
    String when =
        first.isBefore(now)
            ? "expired " + left + " ago"
            : (names.size() == 1 ? "expires in " : "expire in ") + left;
    List<Due> later = due.subList(together.size(), due.size());
    return "%s %s (%s)".formatted(WordList.of(names), when, first)
        + (later.isEmpty() ? "" : ", and " + text(later, now));
  }

  private static String name(Due due) {
    if (due.authority) {
      return "the CA certificate " + due.certificate.subject();
    }
    return switch (due.chain.use()) {
      case SERVER, PEER -> "its " + due.chain.use().key() + " certificate";
      case API_SERVER -> "the API server's client certificate";
      case CLIENT ->
          due.chain.member().equals(Finding.CLUSTER)
              ? "etcd-probe's client certificate"
              : "its health check certificate";
    };
  }

  private static String rounded(Duration time) {
    if (time.toDays() >= 2) {
      return time.toDays() + " days";
    }
    if (time.toHours() >= 2) {
      return time.toHours() + "h";
    }
    return time.toMinutes() >= 2 ? time.toMinutes() + "m" : time.toSeconds() + "s";
  }

  /**
   * Returns the renewal advice. etcd reloads its certificates at each handshake, but reads its CAs
   * only at startup.
   */
  private static List<Step> advice(List<Due> due, Instant now) {
    List<Step> steps = new ArrayList<>();
    List<Due> leaves = due.stream().filter(it -> !it.authority).toList();
    // A renewed certificate is useless while its CA has expired.
    if (leaves.size() < due.size()
        || leaves.stream()
            .flatMap(it -> it.chain.certificates().stream().skip(1))
            .anyMatch(authority -> authority.expired(now))) {
      steps.add(RENEW_CA);
    }
    // Anyone can choose kubeadm's names, so only the installation decides on its commands.
    List<Due> named = leaves.stream().filter(CertificateRule::likeKubeadm).toList();
    if (!named.isEmpty()) {
      String words =
          named.stream()
              .map(it -> replaceFile(it.chain))
              .distinct()
              .collect(Collectors.joining(" "));
      steps.add(Step.renewCertificates(words, null).on(node(named.getFirst().chain)));
    }
    leaves.stream()
        .filter(it -> !likeKubeadm(it))
        .flatMap(it -> replace(it.chain).stream())
        .distinct()
        .forEach(steps::add);
    return steps;
  }

  private static @Nullable Where node(CertificateChain chain) {
    return chain.member().equals(Finding.CLUSTER) ? null : Where.of(chain.member());
  }

  /** Returns the advice for a certificate that kubeadm did not issue. */
  private static List<Step> replace(CertificateChain chain) {
    String source = chain.source();
    if (source.startsWith(RANCHER_DIRECTORY)) {
      return Installation.renewal(
          source.startsWith(RANCHER_DIRECTORY + "rke2/")
              ? InstallationKind.RKE2
              : InstallationKind.K3S,
          node(chain));
    }
    return List.of(Step.of(replaceFile(chain)));
  }

  private static String replaceFile(CertificateChain chain) {
    return "Replace "
        + (chain.source().startsWith("https://")
            ? "the certificate file on " + chain.member()
            : OneLine.of(chain.source()))
        + (chain.use() == Use.API_SERVER
            ? ", and restart the API server."
            : ", which needs no restart.");
  }

  /**
   * Returns whether kubeadm may have issued a certificate. The CA name alone does not identify
   * kubeadm, because other installers use the same CA name. But those installers use neither
   * kubeadm's directory nor the member's name as the subject.
   */
  private static boolean likeKubeadm(Due due) {
    String subject = due.certificate.subject();
    return due.certificate.issuer().equals(KUBEADM_CA)
        && switch (due.chain.use()) {
          case CLIENT, API_SERVER -> KUBEADM_CLIENTS.contains(subject);
          case SERVER, PEER ->
              subject.equals(due.chain.member())
                  || due.chain.source().equals(KUBEADM_DIRECTORY + due.chain.use().key() + ".crt");
        };
  }
}
