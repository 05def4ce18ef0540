/** Reads a member's start options: flags, environment and configuration file. */
@NullMarked
package io.etcdprobe.watch.client.start;

import org.jspecify.annotations.NullMarked;
