/**
 * Provides the readings that the sidecar takes about once a second: the state of the machine
 * ({@link io.etcdprobe.fsync.host.HostStateReader}) and of its own process ({@link
 * io.etcdprobe.fsync.host.SelfReader}). This package writes nothing and starts no programs.
 *
 * {@snippet :
 * HostStateReader host = new HostStateReader(Path.of("/var/lib/etcd"));
 * try (PauseWatch pauses = PauseWatch.start()) {
 *   SelfReader self = new SelfReader(pauses);
 *   HostReading machine = host.read();
 *   SelfReading ourselves = self.read(0);
 * }
 * }
 */
@NullMarked
package io.etcdprobe.fsync.host;

import org.jspecify.annotations.NullMarked;
