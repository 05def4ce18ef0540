package io.etcdprobe.fsync.host.usage;

import io.etcdprobe.core.attribution.host.Amounts;

/** A process of a {@link RecordedMachine} that uses the same amount in each of some seconds. */
final class RecordedJob {

  final String name;
  final String group;
  String file = "/var/data";
  int delay;
  boolean closesFiles;
  private long discarded;
  private int deleted = Integer.MAX_VALUE;
  private Amounts each = Amounts.NONE;
  private int from = 1;
  private int to = Integer.MAX_VALUE;
  private int period = 1;
  private int active = 1;

  private RecordedJob(String name, String group) {
    this.name = name;
    this.group = group;
  }

  /**
   * @param group its control group, without the slash at the begin
   */
  static RecordedJob of(String name, String group) {
    return new RecordedJob(name, group);
  }

  RecordedJob writes(double megabytes) {
    each = each.plus(new Amounts(Math.round(megabytes * 1e6), 0, 0, 0));
    return this;
  }

  RecordedJob reads(double megabytes) {
    each = each.plus(new Amounts(0, Math.round(megabytes * 1e6), 0, 0));
    return this;
  }

  RecordedJob discards(double megabytes) {
    discarded = Math.round(megabytes * 1e6);
    return this;
  }

  long discardedBytes(int second) {
    return second >= from && second < to ? discarded : 0;
  }

  /** It can write to both disks, and its file is closed at each reading. */
  RecordedJob closingFiles() {
    closesFiles = true;
    return this;
  }

  RecordedJob burns(double processors) {
    each = each.plus(new Amounts(0, 0, Math.round(processors * 1e9), 0));
    return this;
  }

  RecordedJob takes(double megabytes) {
    each = each.plus(new Amounts(0, 0, 0, Math.round(megabytes * 1e6)));
    return this;
  }

  /** The file that it has open; none if empty. Those below /backup are on another disk. */
  RecordedJob in(String path) {
    file = path;
    return this;
  }

  /** It works from the first of these seconds to the one before the last. */
  RecordedJob during(int first, int last) {
    from = first;
    to = last;
    return this;
  }

  /** It works for so many seconds of each period only. */
  RecordedJob every(int seconds, int busy) {
    period = seconds;
    active = busy;
    return this;
  }

  /** The kernel writes its pages to the disk so many seconds later. */
  RecordedJob flushedAfter(int seconds) {
    delay = seconds;
    return this;
  }

  /** Its file is deleted in this second, before the kernel writes it to the disk. */
  RecordedJob deletedAt(int second) {
    delay = 1000;
    deleted = second;
    return this;
  }

  /** What the kernel has yet to write for it after a second. */
  long dirtyBytes(int second) {
    long bytes = 0;
    for (int i = second - delay + 1; i <= second; i++) {
      bytes += at(i).writtenBytes();
    }
    return second < deleted ? bytes : 0;
  }

  boolean began(int second) {
    return second >= from;
  }

  /** What it uses in a second. */
  Amounts at(int second) {
    return second >= from && second < to && (second - from) % period < active ? each : Amounts.NONE;
  }

  boolean onlyReads() {
    return each.writtenBytes() == 0;
  }

  boolean onOtherDisk() {
    return file.startsWith("/backup");
  }
}
