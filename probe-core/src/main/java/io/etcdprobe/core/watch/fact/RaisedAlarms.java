package io.etcdprobe.core.watch.fact;

import io.etcdprobe.core.member.Alarm;
import io.etcdprobe.core.member.ReadError;
import io.etcdprobe.core.member.ReadResult;
import io.etcdprobe.core.member.StatusReading;
import io.etcdprobe.core.watch.Thresholds;
import io.etcdprobe.core.watch.window.ClusterWindow;
import io.etcdprobe.core.watch.window.Lookback;
import io.etcdprobe.core.watch.window.MemberWindow;
import java.math.BigInteger;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Collects the active alarms of a cluster. In some etcd releases, only the root user may list
 * alarms. So this class also looks for alarms in each member's status and in the errors of rejected
 * writes.
 */
public final class RaisedAlarms {

  /**
   * Matches the text of an alarm. etcd adds this text to the errors in a status response
   * (maintenance.go).
   */
  private static final Pattern ALARM = Pattern.compile("memberID:(\\d{1,20})\\s+alarm:([A-Z]+)");

  private RaisedAlarms() {}

  /**
   * Returns a map from each active alarm to the name of the request that revealed the alarm. If an
   * alarm is known only from a rejected write, its member ID is empty.
   */
  public static Map<Alarm, String> of(ClusterWindow window) {
    Map<Alarm, String> alarms = new LinkedHashMap<>();
    window.alarms().forEach(alarm -> alarms.put(alarm, "Maintenance.Alarm"));
    for (MemberWindow member : window.members()) {
      ReadResult<StatusReading> status = latest(member.status());
      StatusReading answer = status == null ? null : status.answer();
      if (status != null
          && answer != null
          && Lookback.fresh(member.raft(), window.nowNanos()) != null) {
        boolean accepts = writes(window, status);
        answer.errors().stream()
            .map(RaisedAlarms::alarm)
            .flatMap(Optional::stream)
            .filter(alarm -> !accepts)
            .forEach(alarm -> alarms.putIfAbsent(alarm, "Maintenance.Status"));
      }
    }
    for (MemberWindow member : window.members()) {
      String type = refusedBy(member, window);
      if (type != null && alarms.keySet().stream().noneMatch(alarm -> alarm.type().equals(type))) {
        alarms.put(new Alarm("", type), "KV.Txn");
      }
    }
    return alarms;
  }

  private static Optional<Alarm> alarm(String error) {
    Matcher text = ALARM.matcher(error);
    return text.find()
        ? Optional.of(new Alarm(new BigInteger(text.group(1)).toString(16), text.group(2)))
        : Optional.empty();
  }

  private static <T> @Nullable ReadResult<T> latest(List<ReadResult<T>> outcomes) {
    return outcomes.reversed().stream().filter(ReadResult::ok).findFirst().orElse(null);
  }

  /**
   * Returns whether a write succeeded after the status was read. If so, an alarm in that status is
   * out of date. This can happen because the status is requested rarely.
   */
  private static boolean writes(ClusterWindow window, ReadResult<StatusReading> status) {
    return window.members().stream()
        .flatMap(member -> member.canary().puts().stream())
        .anyMatch(put -> put.ok() && put.startNanos() - status.endNanos() > 0);
  }

  /**
   * Returns the type of the alarm that made the member reject the latest test write. Returns null
   * if the write was not rejected because of an alarm.
   */
  private static @Nullable String refusedBy(MemberWindow member, ClusterWindow window) {
    ReadResult<Long> last =
        member.canary().puts().isEmpty() ? null : member.canary().puts().getLast();
    ReadError error = last == null ? null : last.error();
    if (last == null
        || error == null
        || !error.alarm()
        || window.nowNanos() - last.endNanos() > Thresholds.FRESH_NANOS) {
      return null;
    }
    return error.kind() == ReadError.Kind.NO_SPACE ? Alarm.NOSPACE : Alarm.CORRUPT;
  }
}
