package io.etcdprobe.watch.trace;

import io.etcdprobe.core.common.text.OneLine;
import io.etcdprobe.core.defrag.DefragMember.Action;
import io.etcdprobe.core.disk.ioping.Request;
import io.etcdprobe.fsync.ProbeException;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.zip.CRC32;
import org.jspecify.annotations.Nullable;

/**
 * Replays what a {@link Recorder} saved. It calls no reader, runs no action and never waits.
 *
 * <p>Inputs are found by name and by time, not by their order, so that a recording outlives changes
 * of the command. The time is that of the latest {@linkplain Input.Role#STEP step}. A read gets the
 * next value that was recorded before the following step. If there is none, it gets the latest
 * earlier value, or else the first later one. Inputs that are never read are ignored.
 */
public final class Recording extends Inputs {

  /** The lines of one input. */
  private static final class Track {

    /** The lines that were not decoded yet, by their position in the file. */
    private final NavigableMap<Integer, byte[]> unread = new TreeMap<>();

    private @Nullable Entries entries;
  }

  private final String file;

  private final Map<String, Track> tracks = new HashMap<>();

  /** The position of the latest step in the file. */
  private int step = -1;

  private int nextStep = Integer.MAX_VALUE;

  private final RecordedCommand command;

  /**
   * Reads a recording, which may be compressed like any trace.
   *
   * @param version the version of this program
   * @throws IOException with a message for the user if the file is unreadable or not a trace
   * @throws RecordingException if it is damaged, from a newer version, or the trace of a watch
   */
  public Recording(Path path, String version) throws IOException {
    file = path.toString();
    try (InputStream text = TraceReader.text(file, () -> Files.newInputStream(path))) {
      load(new BufferedInputStream(text));
    }
    command = CommandMigration.of(readCommand());
    if (command.newerThan(version)) {
      throw refusal(
          "etcd-probe %s recorded it. Replay it with that version"
              .formatted(OneLine.brief(command.version())),
          null);
    }
  }

  private RecordedCommand readCommand() {
    if (!tracks.containsKey(CommandMigration.CommandLine.INPUT.name())) {
      return read(RecordedCommand.INPUT, () -> null);
    }
    try {
      return read(CommandMigration.CommandLine.INPUT, () -> null).parse();
    } catch (IllegalArgumentException invalid) {
      throw refusal("its command line is damaged. Record it again", invalid);
    }
  }

  private void load(InputStream text) {
    CRC32 checksum = new CRC32();
    ByteArrayOutputStream buffer = new ByteArrayOutputStream();
    try {
      for (int position = 0, size = 0, next; (next = text.read()) >= 0; size++) {
        if (size > Recorder.MAX_BYTES) {
          throw refusal("it is too large to be a recording", null);
        }
        buffer.write(next);
        if (next != '\n') {
          continue;
        }
        byte[] line = buffer.toByteArray();
        buffer.reset();
        String name = Entries.name(line);
        if (position == 0 && name.equals(Input.EVALUATION.name())) {
          throw refusal("it is the trace of a watch. Use etcd-probe watch --replay", null);
        }
        if (name.equals(Entries.END) && Arrays.equals(line, Entries.end(checksum))) {
          return;
        }
        checksum.update(line);
        tracks.computeIfAbsent(name, _ -> new Track()).unread.put(position++, line);
      }
      throw new EOFException();
    } catch (IOException damaged) {
      throw refusal("it is truncated or damaged. Copy or record it again", damaged);
    }
  }

  /** Returns the command that was recorded, with this version's settings. */
  public RecordedCommand command() {
    return command;
  }

  @Override
  public <T, E extends Exception> @Nullable T requestOrNull(Input<T> input, Request<T, E> live)
      throws ProbeException {
    Track track = tracks.get(input.name());
    if (track == null && input.role() == Input.Role.OPTIONAL) {
      return null;
    }
    if (track == null || (input.role() == Input.Role.STEP && track.unread.isEmpty())) {
      throw refusal(
          "%s '%s'. Replay it with the version and the format that recorded it"
              .formatted(
                  track == null ? "it lacks" : "it ends before the next",
                  OneLine.brief(input.name())),
          null);
    }
    int last = lastToRead(track, input.role());
    Entries entries = Objects.requireNonNullElseGet(track.entries, () -> new Entries(input));
    track.entries = entries;
    while (!track.unread.isEmpty() && track.unread.firstKey() <= last) {
      try {
        entries.decode(track.unread.pollFirstEntry().getValue());
      } catch (IOException | RuntimeException invalid) {
        throw refusal(
            "this version cannot read its '" + OneLine.brief(input.name()) + "'", invalid);
      }
    }
    if (input.role() == Input.Role.STEP) {
      step = last;
      nextStep = track.unread.isEmpty() ? Integer.MAX_VALUE : track.unread.firstKey();
    }
    return entries.value(input);
  }

  /** Returns the position in the file up to which a read decodes an input. */
  private int lastToRead(Track track, Input.Role role) {
    if (role == Input.Role.STEP) {
      return track.unread.firstKey();
    }
    Integer later = track.unread.higherKey(step);
    boolean hasEarlier = track.entries != null || track.unread.lowerKey(step) != null;
    return later != null && (later < nextStep || !hasEarlier) ? later : step;
  }

  @Override
  public <E extends Exception> void unlessReplayed(Action<E> action) {}

  @Override
  public boolean replayed() {
    return true;
  }

  /** Returns the error for a recording that cannot be replayed. */
  public RecordingException refusal(String reason, @Nullable Throwable cause) {
    return new RecordingException(file, reason, cause);
  }
}
