/** Decides which members to defragment, and whether the NOSPACE alarm may be disarmed. */
@NullMarked
package io.etcdprobe.core.defrag;

import org.jspecify.annotations.NullMarked;
