/**
 * Reads the state of the machine ({@link io.etcdprobe.fsync.host.HostStateReader}) and of the
 * sidecar's own process ({@link io.etcdprobe.fsync.host.SelfReader}). The sidecar reads both about
 * once a second. This package writes nothing and starts no programs.
 *
 * {@snippet :
 * HostStateReader host = new HostStateReader(Path.of("/var/lib/etcd"));
 * try (PauseWatch pauses = PauseWatch.start()) {
 *   SelfReader self = new SelfReader(pauses);
 *   HostReading machine = host.read();
 *   SelfReading ourselves = self.read(0, null, false);
 * }
 * }
 */
@NullMarked
package io.etcdprobe.fsync.host;

import org.jspecify.annotations.NullMarked;
