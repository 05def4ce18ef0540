package io.etcdprobe.watch.explain.log;

/** A text to look for in bytes. Its first eight bytes are compared at once. */
final class SearchText {

  final byte[] bytes;
  final long head;
  final long mask;

  /**
   * A search looks for two of its bytes at eight places at once. They are not the outer ones, which
   * are often quotation marks, and JSON is full of these.
   */
  final int firstIndex;

  final int secondIndex;
  final long firstPattern;
  final long secondPattern;

  private SearchText(byte[] bytes, long head, long mask) {
    this.bytes = bytes;
    this.head = head;
    this.mask = mask;
    this.firstIndex = bytes.length / 4;
    this.secondIndex = bytes.length - 1 - firstIndex;
    this.firstPattern = ByteSearch.pattern(bytes[firstIndex]);
    this.secondPattern = ByteSearch.pattern(bytes[secondIndex]);
  }

  /** A text of ASCII that is not empty. */
  static SearchText of(String text) {
    int more = Math.max(0, Long.BYTES - text.length());
    long mask = -1L >>> (more * Byte.SIZE);
    return new SearchText(
        ByteSearch.ascii(text),
        ByteSearch.eight(ByteSearch.ascii(text + "\0".repeat(more)), 0),
        mask);
  }

  int length() {
    return bytes.length;
  }
}
