package io.etcdprobe.core.look;

import io.etcdprobe.core.common.text.Step;
import java.util.List;
import java.util.Set;

/**
 * What is wrong with one of a member's own certificates. The member's account can choose each text.
 *
 * @param file the certificate's file
 * @param has what the certificate has, as its kind describes it
 * @param needs what it should fit, as its kind describes it
 */
public record CertificateFault(Kind kind, String file, String has, String needs) {

  /** The faults that can explain any failed handshake. */
  private static final Set<Kind> ANY = Set.of(Kind.KEY, Kind.ISSUER, Kind.NAME, Kind.USAGE);

  /** The kinds of faults. */
  public enum Kind {
    /** The file {@code needs} has no usable key for the certificate. */
    KEY,
    /** The issuer {@code has} of the peer certificate is not in the CA file {@code needs}. */
    ISSUER,
    /** The peer certificate has some names, but not the host of its member's peer URL. */
    NAME,
    /** The peer certificate lacks the extended key usages in {@code needs}. */
    USAGE,
    /** The server certificate lacks clientAuth, which only etcd's gateway needs. */
    GATEWAY_USAGE
  }

  /** Returns whether a step only looks at a certificate. */
  public static boolean concern(Step step) {
    return !kinds(step).isEmpty();
  }

  /** A member's files can have a fault that has nothing to do with the error in its log. */
  private static Set<Kind> kinds(Step step) {
    return switch (step.origin()) {
      case KEY_PAIR -> Set.of(Kind.KEY);
      case CERTIFICATE_ISSUER -> Set.of(Kind.ISSUER);
      case CERTIFICATE_NAMES -> Set.of(Kind.NAME);
      case CERTIFICATE_USAGES -> Set.of(Kind.USAGE);
      case GATEWAY_USAGES -> Set.of(Kind.GATEWAY_USAGE);
      case CERTIFICATE_DETAILS -> ANY;
      case null, default -> Set.of();
    };
  }

  /** Returns the fixes of the faults that a step looks for. The step stays if there are none. */
  public static List<Step> resolve(Step step, List<CertificateFault> faults) {
    List<Step> fixes = fixes(faults, kinds(step));
    return fixes.isEmpty()
        ? List.of(
            step,
            Step.of("etcd-probe found no such fault in this member's files, so try the other end."))
        : fixes;
  }

  /** Returns the fixes of the faults that can explain any failed handshake. */
  public static List<Step> fixes(List<CertificateFault> faults) {
    return fixes(faults, ANY);
  }

  private static List<Step> fixes(List<CertificateFault> faults, Set<Kind> kinds) {
    return faults.stream()
        .filter(each -> kinds.contains(each.kind))
        .map(each -> Step.of(each.fix()))
        .distinct()
        .toList();
  }

  private String fix() {
    String text =
        switch (kind) {
          case KEY -> "%3$s has no usable key for %1$s. Install its key, or issue a new pair.";
          case ISSUER ->
              "%1$s was issued by %2$s, but not by a CA in %3$s. Issue it from the cluster's CA. If"
                  + " the CA file differs from the other members', replace that and restart etcd.";
          case NAME ->
              "%1$s is for %2$s, but this member advertises %3$s. Issue a certificate that"
                  + " includes it.";
          case USAGE, GATEWAY_USAGE ->
              "%1$s lacks the usage %3$s. Issue it with both serverAuth and clientAuth.";
        };
    return text.formatted(
        Step.name(file), has.isEmpty() ? "no name" : Step.name(has), Step.name(needs));
  }
}
