/**
 * Contains the CLI entry point, the list of subcommands, and the class that trains the startup
 * caches during the build. Each subcommand has its own package and delegates its logic to other
 * modules.
 */
@NullMarked
package io.etcdprobe.cli;

import org.jspecify.annotations.NullMarked;
