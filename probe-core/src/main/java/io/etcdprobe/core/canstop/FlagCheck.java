package io.etcdprobe.core.canstop;

import io.etcdprobe.core.availability.MemberAvailability;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.member.EtcdVersion;
import io.etcdprobe.core.member.VersionedOptions;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Checks that another minor version of etcd has the member's options. etcd exits on an unknown
 * flag. It ignores an unknown environment variable (pkg/flags/flag.go, verifyEnv) or key in its
 * configuration file (embed/config.go, configFromFile).
 */
final class FlagCheck {
  private FlagCheck() {}

  static List<StopReason> check(MemberAvailability member, StopPurpose purpose) {
    EtcdVersion target = purpose.version();
    if (target == null
        || target.series().equals(EtcdVersion.seriesOf(String.valueOf(member.version())))) {
      return List.of();
    }
    VersionedOptions options =
        Objects.requireNonNullElse(member.options(), new VersionedOptions(null, null));
    String etcd = "etcd " + target.series();
    List<String> refused = lacking(options.flags(), target);
    if (!refused.isEmpty()) {
      return List.of(
          StopReason.no(
              etcd + " refuses to start with --" + String.join(", --", refused),
              Step.of(
                  "Remove or replace each flag, and restart the member on its current version when"
                      + " can-stop allows a restart. If your installer rewrites the flags and there"
                      + " is no other reason above, use --purpose restart instead.")));
    }
    List<StopReason> reasons = new ArrayList<>();
    List<String> ignored = lacking(options.configured(), target);
    if (!ignored.isEmpty()) {
      String text = "its configuration sets " + String.join(", ", ignored) + ", which " + etcd;
      Step advice = Step.of("See etcd's upgrade notes for replacements.");
      // Without the command line, these options may be flags.
      reasons.add(
          options.flags() == null
              ? StopReason.unknown(text + " does not have", advice)
              : StopReason.note(text + " ignores", advice));
    }
    if (!VersionedOptions.covers(target.major(), target.minor())) {
      reasons.add(StopReason.note("the flags of " + etcd + " are unknown to etcd-probe"));
    } else if (options.flags() == null || options.configured() == null) {
      reasons.add(
          StopReason.note(
              options.flags() == null
                  ? "its flags were not checked"
                  : "its ETCD_* variables and configuration file were not checked",
              Step.of("Compare them with etcd's upgrade notes.")));
    }
    return reasons;
  }

  private static List<String> lacking(@Nullable List<String> names, EtcdVersion target) {
    return names == null
        ? List.of()
        : names.stream().filter(name -> VersionedOptions.lacks(target.minor(), name)).toList();
  }
}
