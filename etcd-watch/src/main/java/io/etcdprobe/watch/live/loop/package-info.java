/**
 * The watch loop: samplers poll each member and fill histories, and the engine turns these into a
 * report.
 */
@NullMarked
package io.etcdprobe.watch.live.loop;

import org.jspecify.annotations.NullMarked;
