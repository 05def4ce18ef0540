/** Adapts picocli: option aliases, one-line usage errors, the help and shell completion. */
@NullMarked
package io.etcdprobe.cli.usage;

import org.jspecify.annotations.NullMarked;
