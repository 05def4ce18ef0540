/**
 * Reproduces the writes of bbolt, etcd's backend. bbolt shares the disk with the WAL, and on many
 * file systems also the journal.
 *
 * <p>Every 100ms, {@link io.etcdprobe.fsync.pattern.bolt.CommitStream} commits the proposals
 * received since the last commit. It writes changed pages to free locations ({@link
 * io.etcdprobe.fsync.pattern.bolt.PageAllocator}, copy on write), with one pwrite(2) per range of
 * pages, and calls fdatasync(2). Then it writes one of the two alternating meta pages and calls
 * fdatasync(2) again (bbolt: tx.go Commit). The file grows in 16 MiB steps, using ftruncate(2) and
 * fsync(2) (bbolt: db.go AllocSize).
 */
@NullMarked
package io.etcdprobe.fsync.pattern.bolt;

import org.jspecify.annotations.NullMarked;
