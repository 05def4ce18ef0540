package io.etcdprobe.export.json;

/**
 * A file is no result of ours, or not a whole one. The message describes what is wrong with it, in
 * words that follow the file's name: {@code it ends in the middle}.
 */
public final class ResultException extends Exception {

  private static final long serialVersionUID = 1L;

  /** The file decides how long a text is that the message quotes. */
  private static final int LONGEST = 250;

  /** Cuts the message if it is too long for a line or two. */
  public ResultException(String message) {
    super(message.length() > LONGEST ? message.substring(0, LONGEST) + "..." : message);
  }
}
