package io.etcdprobe.core.watch.rule.disk;

import io.etcdprobe.core.common.limit.Ranked;
import io.etcdprobe.core.common.storage.TargetWarning;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.watch.fact.Facts;
import io.etcdprobe.core.watch.rule.MemberRule;
import io.etcdprobe.core.watch.rule.Suspicion;
import io.etcdprobe.core.watch.sidecar.HostReading;
import io.etcdprobe.core.watch.sidecar.MemberVolumes;
import io.etcdprobe.core.watch.window.Lookback;
import io.etcdprobe.core.watch.window.MemberWindow;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Applies the file system checks of {@code disk} to the local member. */
public final class FileSystemRule implements MemberRule {
  /** Where clusters that are meant to be thrown away keep their data (decision 0076). */
  private static final Set<String> DISPOSABLE = Set.of("tmpfs", "overlay", "fuse");

  /** What other rules report better. */
  private static final Set<String> ELSEWHERE =
      Set.of("small-volume", "ext4-segment", TargetWarning.LAYER);

  @Override
  public @Nullable Suspicion suspect(MemberWindow member, Facts facts) {
    HostReading host = Lookback.last(member.local().host());
    MemberVolumes volumes = host == null ? null : host.memberVolumes();
    if (volumes == null) {
      return null;
    }
    return Stream.of(volumes.ofWal(), volumes.data())
        .flatMap(storage -> storage.volume().warnings().stream())
        .filter(each ->
            each.judged()
                ? !ELSEWHERE.contains(each.code())
                : each.code().equals(TargetWarning.NO_FLUSHES))
        .max(Ranked.by(FileSystemRule::severity))
        .map(each ->
            Suspicion.of(member, Cause.FILE_SYSTEM, severity(each))
                .text(each.text())
                .evidence(each.code().replace('-', '_'), 1, "/proc/self/mountinfo")
                .advice(each.advice()))
        .orElse(null);
  }

  private static Severity severity(TargetWarning warning) {
    return warning.judged() && !DISPOSABLE.contains(warning.code())
        ? Severity.WARNING
        : Severity.INFO;
  }
}
