/** Merges what the sources saw of each member, and concludes what clients lost and when. */
@NullMarked
package io.etcdprobe.core.timeline;

import org.jspecify.annotations.NullMarked;
