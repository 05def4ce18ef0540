package io.etcdprobe.core.watch.member;

/**
 * The result of one linearizable read in a series, in which each read began after the previous one
 * had ended.
 *
 * @param memberId the member that responded, lower-case hexadecimal
 * @param revision the revision of its store
 */
public record RevisionRead(String memberId, long revision) {}
