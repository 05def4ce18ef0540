/**
 * The checklist of {@code etcd-probe check}, for a cluster and for a machine without etcd, and the
 * selection of the past incidents that it shows.
 */
@NullMarked
package io.etcdprobe.core.check;

import org.jspecify.annotations.NullMarked;
