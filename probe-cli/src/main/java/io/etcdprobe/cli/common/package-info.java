/**
 * Contains code shared by all commands: value parsing, messages, result and output files, signal
 * handling, the version and exit statuses.
 */
@NullMarked
package io.etcdprobe.cli.common;

import org.jspecify.annotations.NullMarked;
