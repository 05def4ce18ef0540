/** Events from logs and metrics, and a store that keeps a limited number of them. */
@NullMarked
package io.etcdprobe.core.incident.event;

import org.jspecify.annotations.NullMarked;
