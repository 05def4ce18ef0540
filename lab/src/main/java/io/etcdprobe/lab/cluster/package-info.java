/**
 * Provides the etcd cluster for a scenario run. Each member has its own disk, cgroups and proxy.
 * The package also generates client load, records leader changes, and manages the resources on the
 * host.
 */
@NullMarked
package io.etcdprobe.lab.cluster;

import org.jspecify.annotations.NullMarked;
