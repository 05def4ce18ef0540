/**
 * Whether a member may be stopped: a function from facts about its cluster to an answer with
 * reasons. A fact that is not seen leads to "unknown", never to "yes".
 */
@NullMarked
package io.etcdprobe.core.canstop;

import org.jspecify.annotations.NullMarked;
