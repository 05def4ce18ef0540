package io.etcdprobe.core.watch.protect;

import io.etcdprobe.core.finding.ProtectionEvent.Reason;
import io.etcdprobe.core.watch.protect.Situation.Member;
import org.jspecify.annotations.Nullable;

/**
 * The decision about a member that should not be the leader.
 *
 * @param target the member that should become the leader; null if the leadership is not moved
 * @param problem the text that describes the member's problem. It is printed after the member's
 *     name
 * @param why the text that says why the leadership is not moved, or why other targets were passed
 *     over; empty if none was
 */
public record Decision(
    Reason reason, Member member, @Nullable Member target, String problem, String why) {}
