/**
 * Provides the etcd cluster for a scenario run. This includes the members with their own disks,
 * cgroups and proxies, the client load, the recorder of leader changes, and the host resources that
 * they use.
 */
@NullMarked
package io.etcdprobe.examples.lab.cluster;

import org.jspecify.annotations.NullMarked;
