/** Reads the log of the member on this machine. */
@NullMarked
package io.etcdprobe.watch.explain.local;

import org.jspecify.annotations.NullMarked;
