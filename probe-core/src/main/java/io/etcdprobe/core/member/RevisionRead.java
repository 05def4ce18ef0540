package io.etcdprobe.core.member;

/**
 * The result of one linearizable read in a series of reads. Each read in the series starts only
 * after the previous read has ended.
 *
 * @param memberId the ID of the member that responded, in lower-case hexadecimal
 * @param revision the revision of the member's store
 */
public record RevisionRead(String memberId, long revision) {}
