package io.etcdprobe.core.preflight;

/**
 * Name resolution of one member. etcd resolves a peer's name to reach it, and its address to check
 * its certificate (client/pkg/transport/listener_tls.go).
 *
 * @param name what was looked up, empty if the member was given by its address
 * @param forwardNanos from name to address; -1 if not looked up
 * @param reverseNanos from address to names; -1 if not looked up or not ended in time
 * @param failure why there is no address, empty if there is
 */
public record Lookup(String name, long forwardNanos, long reverseNanos, String failure) {}
