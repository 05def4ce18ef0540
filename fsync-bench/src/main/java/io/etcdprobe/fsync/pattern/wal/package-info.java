/**
 * Reproduces how etcd writes its write-ahead log (WAL).
 *
 * <p>A log is a directory of 64,000,000-byte segments named {@code SEQUENCE-INDEX.wal}, where both
 * parts have 16 hexadecimal digits. A separate thread fully preallocates the next segment ({@link
 * io.etcdprobe.fsync.pattern.wal.SegmentPipeline}). Appends therefore write to allocated but
 * unwritten blocks, and the file size does not change. A segment is a sequence of records ({@link
 * io.etcdprobe.fsync.pattern.wal.RecordEncoder}):
 *
 * <pre>
 * 8 bytes   little endian: length of the message in the low 56 bits, 0x80 | padding in the top byte if padded
 * message   protobuf walpb.Record: 1 type, 2 CRC-32C of all data so far, chained over segments, 3 data
 * padding   zeros up to a multiple of 8
 * </pre>
 *
 * <p>Records are buffered in memory ({@link io.etcdprobe.fsync.pattern.wal.PageWriter}). Each batch
 * is written with one unaligned write(2) and one fdatasync(2). If a batch starts at or beyond
 * 64,000,000 bytes, {@link io.etcdprobe.fsync.pattern.wal.Wal} cuts the log and starts a new
 * segment.
 *
 * <p>The algorithm is the same from etcd 3.4 to main (wal.go, encoder.go and file_pipeline.go in
 * server/storage/wal, and pkg/ioutil/pagewriter.go).
 */
@NullMarked
package io.etcdprobe.fsync.pattern.wal;

import org.jspecify.annotations.NullMarked;
