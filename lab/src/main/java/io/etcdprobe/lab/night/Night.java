package io.etcdprobe.lab.night;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;

/**
 * The plan of a night. Times are seconds since it began.
 *
 * @param compactions when the lab compacts the keys, as a Kubernetes API server would
 * @param seconds the length of the night
 */
public record Night(int seed, List<Trouble> troubles, List<Integer> compactions, int seconds) {

  private static final int COMPACTION_SECONDS = 300;
  private static final int FIRST_QUIET_SECONDS = 60;

  /**
   * Draws a night.
   *
   * @param only the keys of the troubles of a shortened night, or empty for all
   * @throws IllegalArgumentException if a key is unknown
   */
  public static Night draw(int seed, List<String> only) {
    // Random's first numbers are alike for neighboring seeds.
    Random random = new Random(new SplittableRandom(seed).nextLong());
    List<Trouble.Kind> kinds = order(random);
    List<String> keys = kinds.stream().map(Trouble.Kind::key).sorted().toList();
    if (!keys.containsAll(only)) {
      throw new IllegalArgumentException("the troubles of a night are " + String.join(", ", keys));
    }
    List<Trouble> troubles = new ArrayList<>();
    int at = FIRST_QUIET_SECONDS;
    int compaction = COMPACTION_SECONDS - 1;
    for (Trouble.Kind kind : kinds) {
      Trouble trouble = Trouble.draw(kind, at, random);
      int quiet = random.nextInt(70, 85);
      if (kind == Trouble.Kind.WORSENING_DISK) {
        // One compaction comes when the disk already harms clients.
        compaction = trouble.end() - random.nextInt(65, 90);
      }
      if (only.isEmpty() || only.contains(kind.key())) {
        troubles.add(trouble);
        at = trouble.end() + quiet;
      }
    }
    List<Integer> compactions = new ArrayList<>();
    for (int next = compaction % COMPACTION_SECONDS; next < at; next += COMPACTION_SECONDS) {
      compactions.add(next);
    }
    return new Night(seed, List.copyOf(troubles), List.copyOf(compactions), at);
  }

  /** Shuffles the troubles. The disk worsens in the second half, so that incidents precede it. */
  private static List<Trouble.Kind> order(Random random) {
    List<Trouble.Kind> kinds = new ArrayList<>(List.of(Trouble.Kind.values()));
    kinds.remove(Trouble.Kind.WORSENING_DISK);
    Collections.shuffle(kinds, random);
    kinds.add(random.nextInt(5, kinds.size()), Trouble.Kind.WORSENING_DISK);
    return kinds;
  }
}
