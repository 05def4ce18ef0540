/** Short watches on the keys of a cluster, when a finding needs them. */
@NullMarked
package io.etcdprobe.watch.live.keys;

import org.jspecify.annotations.NullMarked;
