/** Finds and reaches members that run in pods, with the kubectl of the user (decision 0066). */
@NullMarked
package io.etcdprobe.watch.kubernetes;

import org.jspecify.annotations.NullMarked;
