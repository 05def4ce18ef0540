/**
 * The engine that all commands use to watch a cluster. Start with {@link
 * io.etcdprobe.watch.engine.ClusterProbe}.
 */
@NullMarked
package io.etcdprobe.watch.engine;

import org.jspecify.annotations.NullMarked;
