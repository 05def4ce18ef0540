package io.etcdprobe.core.common.text;

import java.util.List;

/** Joins words into an English list. */
public final class WordList {

  private WordList() {}

  /** Returns {@code m1}, {@code m1 and m2} or {@code m1, m2 and m3}; empty for no words. */
  public static String of(List<String> words) {
    int last = words.size() - 1;
    return last < 1
        ? String.join("", words)
        : String.join(", ", words.subList(0, last)) + " and " + words.getLast();
  }
}
