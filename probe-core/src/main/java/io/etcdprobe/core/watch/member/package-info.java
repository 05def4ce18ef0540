/**
 * The answers of an etcd member, with their times.
 *
 * <p>A failed request is a result too, with a {@link io.etcdprobe.core.watch.member.ReadError}.
 * Times are monotonic nanoseconds of the prober; the wall clock is only for people.
 */
@NullMarked
package io.etcdprobe.core.watch.member;

import org.jspecify.annotations.NullMarked;
