package io.etcdprobe.core.attribution.keys;

import io.etcdprobe.core.member.ClientLoad;

/**
 * The requests that one member served.
 *
 * @param endpoint the member's client URL
 * @param load the member's requests, traffic and watchers
 */
public record MemberLoad(String endpoint, ClientLoad load) {}
