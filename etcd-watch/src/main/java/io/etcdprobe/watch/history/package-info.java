/** Saves a sidecar's history in a directory, and reads it from there. */
@NullMarked
package io.etcdprobe.watch.history;

import org.jspecify.annotations.NullMarked;
