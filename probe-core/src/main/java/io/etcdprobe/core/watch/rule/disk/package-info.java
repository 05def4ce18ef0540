/** Rules about slow, stalling, hanging and full disks. */
@NullMarked
package io.etcdprobe.core.watch.rule.disk;

import org.jspecify.annotations.NullMarked;
