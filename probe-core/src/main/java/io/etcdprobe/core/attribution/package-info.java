/** Finds the processes, pods and key prefixes that cause load. */
@NullMarked
package io.etcdprobe.core.attribution;

import org.jspecify.annotations.NullMarked;
