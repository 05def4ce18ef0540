/**
 * Parses /proc and /sys to describe the file system, mount and device that hold a directory, and
 * derives warnings from them.
 */
@NullMarked
package io.etcdprobe.fsync.host.facts;

import org.jspecify.annotations.NullMarked;
