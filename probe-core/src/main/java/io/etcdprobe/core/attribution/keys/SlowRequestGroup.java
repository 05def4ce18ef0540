package io.etcdprobe.core.attribution.keys;

import io.etcdprobe.core.common.json.Keyed;
import io.etcdprobe.core.common.latency.FigureText;
import org.jspecify.annotations.Nullable;

/**
 * Slow requests that did the same with the same keys, as a member logged them.
 *
 * @param access what they did
 * @param keys the key, or the prefix of several keys and {@code /*}
 * @param user who sent them; null if etcd does not know it
 * @param count how many there were, 1 or more
 * @param sized how many of them have a size in their line: of the answer, or of the written value
 * @param found how many keys the answers of these had, in all
 * @param bytes size of the answers or values of these, in all
 * @param overSecond how many of them took 1 s or more
 */
public record SlowRequestGroup(
    Access access,
    String keys,
    @Nullable String user,
    long count,
    long sized,
    long found,
    long bytes,
    long overSecond) {

  /** What a request does with keys. */
  public enum Access implements Keyed {
    /** Reads one key. */
    READ,
    /** Reads a range of keys. */
    LIST,
    /** Writes a value. */
    WRITE,
    /** Deletes keys. */
    DELETION
  }

  /** In words: {@code 62 lists of pods/* (4100 keys, 31 MB on average)}. */
  String text() {
    String number = count == 1 ? access.key() : count + " " + access.key() + "s";
    String size = sized == 0 ? "" : FigureText.bytes((double) bytes / sized);
    if (sized > 0 && access == Access.LIST) {
      long each = Math.round((double) found / sized);
      size = each + (each == 1 ? " key, " : " keys, ") + size;
    }
    return number
        + " of "
        + keys
        + (size.isEmpty() ? "" : " (" + size + (sized > 1 ? " on average)" : ")"))
        + (user == null ? "" : " by the user " + user);
  }
}
