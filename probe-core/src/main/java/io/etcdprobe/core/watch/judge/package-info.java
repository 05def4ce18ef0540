/**
 * Turns the problems that rules suspect into findings and reports. {@link
 * io.etcdprobe.core.watch.judge.ClusterJudge} runs the rules, drops the {@link
 * io.etcdprobe.core.watch.judge.Effects} of other problems, and opens and closes findings.
 */
@NullMarked
package io.etcdprobe.core.watch.judge;

import org.jspecify.annotations.NullMarked;
