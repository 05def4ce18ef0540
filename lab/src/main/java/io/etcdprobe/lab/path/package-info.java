/** Connects hosts in network namespaces through a router. */
@NullMarked
package io.etcdprobe.lab.path;

import org.jspecify.annotations.NullMarked;
