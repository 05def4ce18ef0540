/** What Kubernetes knows about members that run in pods, and what follows from it. */
@NullMarked
package io.etcdprobe.core.watch.pod;

import org.jspecify.annotations.NullMarked;
