/**
 * Contains the CLI entry point and the list of subcommands. Each subcommand has its own package and
 * delegates its logic to other modules. The build also uses {@link Training} from this package to
 * fill the JVM's startup cache.
 */
@NullMarked
package io.etcdprobe.cli;

import org.jspecify.annotations.NullMarked;
