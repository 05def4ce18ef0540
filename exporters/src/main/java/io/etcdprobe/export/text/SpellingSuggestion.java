package io.etcdprobe.export.text;

import java.util.Collection;
import java.util.Locale;
import java.util.Optional;
import org.jline.utils.Levenshtein;

/** Suggests the correct spelling of a word. */
public final class SpellingSuggestion {

  private static final int MAX_WORD_LENGTH = 64;

  private SpellingSuggestion() {}

  /** Returns {@code ". Did you mean 'interval'?"}, or an empty string if no candidate is close. */
  public static String suggestion(String word, Collection<String> candidates) {
    return closest(word, candidates).map(best -> ". Did you mean '" + best + "'?").orElse("");
  }

  /** Returns the candidate most similar to the word, or empty if none is close enough. */
  public static Optional<String> closest(String word, Collection<String> candidates) {
    String best = "";
    int least = Integer.MAX_VALUE;
    for (String candidate : candidates) {
      int distance = distance(word, candidate);
      if (distance < least) {
        least = distance;
        best = candidate;
      }
    }
    return least <= Math.max(best.length() > 4 ? 2 : 1, best.length() / 3)
        ? Optional.of(best)
        : Optional.empty();
  }

  /** Returns the edit distance, in which swapping two adjacent characters is one edit. */
  private static int distance(String word, String candidate) {
    return word.length() > MAX_WORD_LENGTH
        ? Integer.MAX_VALUE
        : Levenshtein.distance(word.toLowerCase(Locale.ROOT), candidate.toLowerCase(Locale.ROOT));
  }
}
