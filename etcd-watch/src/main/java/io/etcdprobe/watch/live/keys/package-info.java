/** Runs short watches on a cluster's keys when a finding needs to name the most written keys. */
@NullMarked
package io.etcdprobe.watch.live.keys;

import org.jspecify.annotations.NullMarked;
