/** Reads the kernel's log, and looks its lines up in a table. */
@NullMarked
package io.etcdprobe.watch.kernel;

import org.jspecify.annotations.NullMarked;
