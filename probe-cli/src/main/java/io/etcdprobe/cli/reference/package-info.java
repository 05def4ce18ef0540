/**
 * Generates shell completion scripts and man pages from the same descriptions as {@code --help}.
 */
@NullMarked
package io.etcdprobe.cli.reference;

import org.jspecify.annotations.NullMarked;
