package io.etcdprobe.core.member;

/**
 * The hash of a member's keys and values (Maintenance.HashKV). Two hashes are comparable if they
 * cover the same revisions.
 *
 * @param revision the last revision that the hash covers
 * @param compactRevision the revision of the last compaction, 0 or less if there was none
 * @param hash the CRC-32C of these revisions
 */
public record DataHash(long revision, long compactRevision, int hash) {}
