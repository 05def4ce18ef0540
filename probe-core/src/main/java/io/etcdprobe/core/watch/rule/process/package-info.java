/** Rules about the etcd process and its host: CPU, load, clock and version. */
@NullMarked
package io.etcdprobe.core.watch.rule.process;

import org.jspecify.annotations.NullMarked;
