package io.etcdprobe.logs.log;

/**
 * What a file's path, a line's prefix or a heading says about the writer of a log.
 *
 * @param text the words that stand for the writer; empty if nothing is known
 * @param named whether the text is a name, and not a description of where the lines are
 */
record LogLabel(String text, boolean named) {

  static final LogLabel NONE = of("");

  static LogLabel of(String name) {
    return new LogLabel(name, !name.isEmpty());
  }

  static LogLabel inFile(String file) {
    return new LogLabel("the member in " + file, false);
  }

  static LogLabel belowLine(long number) {
    return new LogLabel("the member below line " + number, false);
  }
}
