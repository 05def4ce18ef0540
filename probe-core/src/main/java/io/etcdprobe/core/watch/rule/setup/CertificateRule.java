package io.etcdprobe.core.watch.rule.setup;

import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.member.Certificate;
import io.etcdprobe.core.member.CertificateChain;
import io.etcdprobe.core.member.CertificateChain.Use;
import io.etcdprobe.core.watch.Thresholds;
import io.etcdprobe.core.watch.fact.Facts;
import io.etcdprobe.core.watch.rule.Rule;
import io.etcdprobe.core.watch.rule.Suspicion;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Reports certificates that have expired or whose renewal is overdue ({@link Certificate}). Open
 * connections keep working after a certificate expires, so the problem stays hidden until a client
 * or peer reconnects. A problem with a CA or with the probe's own certificate is reported for the
 * cluster, not for a member.
 */
public final class CertificateRule implements Rule {

  /** The common name of kubeadm's CA for etcd (kubeadm, certlist.go). */
  private static final String KUBEADM_CA = "etcd-ca";

  /** kubeadm's client certificates, by common name. */
  private static final Map<String, String> KUBEADM_CLIENTS =
      Map.of(
          "kube-etcd-healthcheck-client", "etcd-healthcheck-client",
          "kube-apiserver-etcd-client", "apiserver-etcd-client");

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
    return byMember.entrySet().stream()
        .map(entry -> suspicion(entry.getKey(), entry.getValue(), now))
        .toList();
  }

  private static Suspicion suspicion(String member, List<Due> found, Instant now) {
    List<Due> due =
        found.stream().sorted(Comparator.comparing(it -> it.certificate.notAfter())).toList();
    Due first = due.getFirst();
    boolean imminent = due.stream().anyMatch(it -> !now.isBefore(it.certificate.imminentAt()));
    return Suspicion.of(
            member, Cause.CERTIFICATE_EXPIRY, imminent ? Severity.CRITICAL : Severity.WARNING)
        .text(
            due.stream()
                .map(each -> name(each) + " " + expiry(each.certificate.notAfter(), now))
                .distinct()
                .collect(Collectors.joining(", and ")))
        .evidence(
            "seconds_until_expiry",
            Duration.between(now, first.certificate.notAfter()).toSeconds(),
            first.chain.source())
        .advice(advice(due))
        // Wait briefly, because a member has a temporary name until the member list is read.
        .after(Thresholds.LASTING_NANOS);
  }

  private static String name(Due due) {
    if (due.authority) {
      return "the CA certificate " + due.certificate.subject();
    }
    return due.chain.use() == Use.CLIENT
        ? "etcd-probe's client certificate"
        : "its " + due.chain.use().key() + " certificate";
  }

  private static String expiry(Instant notAfter, Instant now) {
    Duration left = Duration.between(now, notAfter);
    return (left.isNegative() ? "expired %s ago (%s)" : "expires in %s (%s)")
        .formatted(rounded(left.abs()), notAfter);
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
  private static Step advice(List<Due> due) {
    Due first = due.getFirst();
    if (first.authority) {
      return Step.run(
          "Renew the CA, then restart each member and client, one at a time. To check a CA file",
          "openssl x509 -noout -subject -enddate -in FILE");
    }
    List<String> names = due.stream().map(CertificateRule::kubeadmName).distinct().toList();
    if (!names.contains("")) {
      return Step.run(
          "Renew it on "
              + (first.chain.use() == Use.CLIENT ? "etcd-probe's node" : first.chain.member()),
          names.stream()
              .map(name -> "sudo kubeadm certs renew " + name)
              .collect(Collectors.joining(" && ")));
    }
    String source = first.chain.source();
    return first.chain.use() == Use.CLIENT
        ? Step.run(
                "Replace the file, which needs no restart. To check it",
                "openssl x509 -noout -issuer -enddate -in")
            .value(source)
        : Step.run(
                "Replace the certificate file on "
                    + first.chain.member()
                    + ", which needs no restart. To check it",
                "openssl s_client -connect")
            .value(source.replaceAll("^https://|/$", ""))
            .words("</dev/null 2>/dev/null | openssl x509 -noout -issuer -enddate");
  }

  /**
   * Returns the name that kubeadm uses for a certificate, or an empty string if kubeadm did not
   * issue it. The CA name alone does not identify kubeadm, because other installers use the same CA
   * name. But those installers do not use the member's name as the subject of its certificates.
   */
  private static String kubeadmName(Due due) {
    String subject = due.certificate.subject();
    if (due.authority || !due.certificate.issuer().equals(KUBEADM_CA)) {
      return "";
    }
    if (due.chain.use() == Use.CLIENT) {
      return KUBEADM_CLIENTS.getOrDefault(subject, "");
    }
    return subject.equals(due.chain.member()) ? "etcd-" + due.chain.use().key() : "";
  }
}
