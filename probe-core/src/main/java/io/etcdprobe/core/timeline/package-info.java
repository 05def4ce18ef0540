/** Merges what the sources saw of each member, and concludes when the quorum was lost. */
@NullMarked
package io.etcdprobe.core.timeline;

import org.jspecify.annotations.NullMarked;
