/** The model and the rules of {@code watch} and the sidecar, which turn readings into findings. */
@NullMarked
package io.etcdprobe.core.watch;

import org.jspecify.annotations.NullMarked;
