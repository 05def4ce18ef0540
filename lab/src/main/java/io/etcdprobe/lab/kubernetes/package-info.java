/**
 * Runs a Kubernetes control plane and its clients. The control plane uses the lab's etcd cluster,
 * so the injected faults affect it.
 */
@NullMarked
package io.etcdprobe.lab.kubernetes;

import org.jspecify.annotations.NullMarked;
