package io.etcdprobe.core.member;

/**
 * The result of a member's health check.
 *
 * @param healthy whether the check passed
 * @param reason why the check failed; empty if unknown
 */
public record HealthReading(boolean healthy, String reason) {}
