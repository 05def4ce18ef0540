/** Reads the command line, explains mistakes in it, and prints the help. */
@NullMarked
package io.etcdprobe.cli.usage;

import org.jspecify.annotations.NullMarked;
