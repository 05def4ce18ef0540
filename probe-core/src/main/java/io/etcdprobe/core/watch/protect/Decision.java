package io.etcdprobe.core.watch.protect;

import io.etcdprobe.core.finding.ProtectionEvent.Reason;
import io.etcdprobe.core.watch.protect.Situation.Member;
import org.jspecify.annotations.Nullable;

/**
 * What to do about a member that should not lead.
 *
 * @param target the member to move the leadership to; null to leave it where it is
 * @param problem what is wrong with the member, as a phrase that follows its name
 * @param obstacle why the leadership is not moved, as a clause; empty for a move
 */
public record Decision(
    Reason reason, Member member, @Nullable Member target, String problem, String obstacle) {}
