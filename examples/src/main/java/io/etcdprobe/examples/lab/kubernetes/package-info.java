/** Runs a Kubernetes control plane and its clients on the members of the lab. */
@NullMarked
package io.etcdprobe.examples.lab.kubernetes;

import org.jspecify.annotations.NullMarked;
