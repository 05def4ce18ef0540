package io.etcdprobe.core.watch.member;

/**
 * The result of a member's health check.
 *
 * @param healthy whether it passed
 * @param reason why not, empty if unknown
 */
public record HealthReading(boolean healthy, String reason) {}
