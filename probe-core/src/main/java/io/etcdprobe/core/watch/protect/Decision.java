package io.etcdprobe.core.watch.protect;

import io.etcdprobe.core.finding.ProtectionEvent.Reason;
import io.etcdprobe.core.watch.protect.Situation.Member;
import org.jspecify.annotations.Nullable;

/**
 * The decision about a member that should not be the leader.
 *
 * @param target the member to move the leadership to; null if the leadership is not moved
 * @param problem the member's problem, as a phrase that follows its name
 * @param obstacle why the leadership is not moved, as a clause; empty for a move
 */
public record Decision(
    Reason reason, Member member, @Nullable Member target, String problem, String obstacle) {}
