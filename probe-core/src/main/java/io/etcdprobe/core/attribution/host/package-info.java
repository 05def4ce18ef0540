/**
 * Attributes disk, CPU and memory load on a member's machine to processes. It keeps recent usage
 * per account (a process name in a cgroup) and finds the accounts whose usage rose during a stall.
 *
 * <p>{@link io.etcdprobe.core.attribution.host.UsageHistory} stores the usage, {@link
 * io.etcdprobe.core.attribution.host.Attribution} is the result of the analysis, and {@link
 * io.etcdprobe.core.attribution.host.FindingUsers} adds that result to findings.
 */
@NullMarked
package io.etcdprobe.core.attribution.host;

import org.jspecify.annotations.NullMarked;
