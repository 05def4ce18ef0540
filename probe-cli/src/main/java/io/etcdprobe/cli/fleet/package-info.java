/**
 * Reads fleet configuration files and watches a fleet on a terminal. {@link
 * io.etcdprobe.cli.fleet.FleetFiles} reads a file or directory and detects changes to it.
 */
@NullMarked
package io.etcdprobe.cli.fleet;

import org.jspecify.annotations.NullMarked;
