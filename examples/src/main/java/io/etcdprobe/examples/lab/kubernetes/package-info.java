/** Runs a Kubernetes control plane and its clients on top of the lab's etcd cluster. */
@NullMarked
package io.etcdprobe.examples.lab.kubernetes;

import org.jspecify.annotations.NullMarked;
