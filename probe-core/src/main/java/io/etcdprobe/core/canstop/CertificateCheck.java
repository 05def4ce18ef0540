package io.etcdprobe.core.canstop;

import io.etcdprobe.core.availability.ClusterAvailability;
import io.etcdprobe.core.availability.MemberAvailability;
import io.etcdprobe.core.common.text.HostCommand;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.common.text.Where.Role;
import io.etcdprobe.core.member.PeerCertificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Checks that the member can reconnect to its peers. An open connection keeps working after its
 * certificate expires. So a cluster with expired certificates works until a member restarts. etcd
 * reads the certificate files at each handshake, so a renewed certificate takes effect at once.
 */
final class CertificateCheck {

  /**
   * The longest time that a reboot is assumed to take. A peer certificate must stay valid for this
   * long.
   */
  private static final Duration RESTART = Duration.ofMinutes(15);

  private CertificateCheck() {}

  static List<StopReason> check(
      Instant now, ClusterAvailability cluster, MemberAvailability member, StopPurpose purpose) {
    // Peer certificates only matter when the member has to reconnect. A member that is not serving
    // has no connections to lose.
    if (!purpose.stops() || purpose.removes() || !member.serves()) {
      return List.of();
    }
    List<StopReason> reasons = new ArrayList<>();
    for (MemberAvailability each : cluster.members()) {
      if (each.peerTls() && (each.equals(member) || each.votes())) {
        check(now, each).ifPresent(reasons::add);
      }
    }
    return reasons;
  }

  private static Optional<StopReason> check(Instant now, MemberAvailability member) {
    String subject = "the peer certificate of " + member.name();
    PeerCertificate certificate = member.certificate();
    if (certificate == null) {
      return Optional.of(
          member.certificateError() == null
              ? StopReason.unknown(subject + " has not been read yet")
              : StopReason.unknown(
                  subject + " could not be read: " + member.certificateError(),
                  Step.of(
                      "Run this command on a member's node, or ask its sidecar with --sidecar.")));
    }
    if (!certificate.verified()) {
      return Optional.empty();
    }
    if (certificate.notAfter().isBefore(now.plus(RESTART))) {
      String expires = certificate.notAfter().isBefore(now) ? " expired at " : " expires at ";
      return Optional.of(
          StopReason.no(
              subject + expires + certificate.notAfter(),
              Step.renewCertificates(
                  "Renew the certificate first, or the member cannot rejoin.", member.name())));
    }
    return certificate.notBefore().isAfter(now)
        ? Optional.of(
            StopReason.no(
                subject + " is not valid before " + certificate.notBefore(),
                Step.run("Synchronize the clocks", HostCommand.TIME_SYNC).on(Role.EACH_MEMBER)))
        : Optional.empty();
  }
}
