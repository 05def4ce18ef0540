/** Finds the etcd members on this machine, with their endpoints, certificates and volumes. */
@NullMarked
package io.etcdprobe.watch.discovery;

import org.jspecify.annotations.NullMarked;
