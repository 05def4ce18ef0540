package io.etcdprobe.cli.settings;

import io.etcdprobe.core.common.yaml.YamlFaults;
import io.etcdprobe.core.common.yaml.YamlNode;
import io.etcdprobe.core.common.yaml.YamlReader;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reads a user's YAML file. Each error is recorded as one line with the file name and, if known,
 * the line number.
 */
public final class YamlFile implements YamlFaults {

  private final Path path;
  private final List<String> faults;

  /**
   * Creates a reader for a file.
   *
   * @param faults the list that receives one line per error
   */
  public YamlFile(Path path, List<String> faults) {
    this.path = path;
    this.faults = faults;
  }

  /**
   * Returns the parsed document, or null if the file is empty or unreadable. An unreadable file is
   * also recorded as an error.
   *
   * @param maxBytes the maximum file size
   * @param tooLarge the error message for a larger file
   */
  public @Nullable YamlNode read(int maxBytes, String tooLarge) {
    try (InputStream in = Files.newInputStream(path)) {
      byte[] bytes = in.readNBytes(maxBytes + 1);
      if (bytes.length <= maxBytes) {
        String text = StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
        return YamlReader.read(text, this, maxBytes);
      }
      add(tooLarge);
    } catch (NoSuchFileException missing) {
      add("does not exist");
    } catch (AccessDeniedException denied) {
      add("cannot be read: permission denied");
    } catch (CharacterCodingException binary) {
      add("is not UTF-8 text");
    } catch (IOException unreadable) {
      add("cannot be read: " + unreadable.getMessage());
    }
    return null;
  }

  /** Returns the location of a line as {@code PATH:LINE}, for error messages. */
  public String place(int line) {
    return path + ":" + line;
  }

  @Override
  public void add(String what) {
    faults.add(path + ": " + what);
  }

  @Override
  public void add(int line, String key, String what) {
    faults.add(place(line) + ": " + (key.isEmpty() ? "" : key + ": ") + what);
  }
}
