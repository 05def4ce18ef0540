/**
 * The file system, mount and device under a directory: parsers of /proc and /sys, and the resulting
 * warnings.
 */
@NullMarked
package io.etcdprobe.fsync.host.facts;

import org.jspecify.annotations.NullMarked;
