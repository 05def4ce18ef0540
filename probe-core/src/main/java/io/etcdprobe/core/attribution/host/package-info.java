/**
 * Who uses the disk, the processors and the memory of a member's machine: accounts of the last
 * minutes, and from them those who used more while something was wrong.
 *
 * <p>{@link io.etcdprobe.core.attribution.host.UsageHistory} keeps the accounts, {@link
 * io.etcdprobe.core.attribution.host.Attribution} is what follows from them, and {@link
 * io.etcdprobe.core.attribution.host.FindingUsers} adds it to findings.
 */
@NullMarked
package io.etcdprobe.core.attribution.host;

import org.jspecify.annotations.NullMarked;
