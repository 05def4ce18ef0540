/** Parses the command line, explains usage errors, and prints the help. */
@NullMarked
package io.etcdprobe.cli.usage;

import org.jspecify.annotations.NullMarked;
