/** Lets a command build on what the sidecar on its node has seen. */
@NullMarked
package io.etcdprobe.cli.node;

import org.jspecify.annotations.NullMarked;
