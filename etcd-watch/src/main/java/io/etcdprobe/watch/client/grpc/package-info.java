/**
 * Reads one member over gRPC: status, alarms, members, and the canary's put and reads. Each call is
 * made once, has a deadline, and uses a kept connection.
 *
 * <pre>{@code
 * try (var threads = new GrpcThreads();
 *     var member = new MemberGrpc(URI.create("https://10.0.0.1:2379"), credentials, timeout, threads)) {
 *   ReadResult<StatusReading> status = member.status();
 * }
 * }</pre>
 *
 * <p>This package uses the stubs that jetcd generated and a channel of grpc-netty. It does not use
 * jetcd's own client: its {@code Maintenance.statusMember} opens a connection at every call, and it
 * hides failures by retries.
 */
@NullMarked
package io.etcdprobe.watch.client.grpc;

import org.jspecify.annotations.NullMarked;
