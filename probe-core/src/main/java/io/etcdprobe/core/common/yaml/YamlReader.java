package io.etcdprobe.core.common.yaml;

import io.etcdprobe.core.common.yaml.YamlNode.Entry;
import io.etcdprobe.core.common.yaml.YamlNode.Mapping;
import io.etcdprobe.core.common.yaml.YamlNode.Scalar;
import io.etcdprobe.core.common.yaml.YamlNode.Sequence;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.events.AliasEvent;
import org.yaml.snakeyaml.events.CollectionEndEvent;
import org.yaml.snakeyaml.events.DocumentStartEvent;
import org.yaml.snakeyaml.events.Event;
import org.yaml.snakeyaml.events.NodeEvent;
import org.yaml.snakeyaml.events.ScalarEvent;
import org.yaml.snakeyaml.events.SequenceStartEvent;
import org.yaml.snakeyaml.parser.Parser;
import org.yaml.snakeyaml.parser.ParserImpl;
import org.yaml.snakeyaml.reader.ReaderException;
import org.yaml.snakeyaml.reader.StreamReader;

/**
 * Parses one YAML document and records the line number of each node. The text is untrusted, so
 * tags, anchors, aliases and duplicate keys are rejected. Errors never include a value, because
 * values can be secrets.
 */
public final class YamlReader {

  /**
   * The default size limit of a document, in characters. It is larger than any single program's
   * configuration.
   */
  public static final int MAX_CHARACTERS = 1 << 18;

  private static final int MAX_DEPTH = 10;

  private final Parser parser;
  private final YamlFaults faults;

  private YamlReader(Parser parser, YamlFaults faults) {
    this.parser = parser;
    this.faults = faults;
  }

  /**
   * Stops parsing when the rest of the text cannot be read. The reason has already been recorded as
   * an error.
   */
  private static final class AbortException extends Exception {

    private static final long serialVersionUID = 1L;
  }

  /**
   * Parses a document. Returns null if the text has no document. If the text cannot be parsed,
   * records an error and also returns null.
   */
  public static @Nullable YamlNode read(String text, YamlFaults faults) {
    return read(text, faults, MAX_CHARACTERS);
  }

  /**
   * Parses a document with a custom size limit.
   *
   * @param maxCharacters the maximum number of characters
   */
  public static @Nullable YamlNode read(String text, YamlFaults faults, int maxCharacters) {
    LoaderOptions limits = new LoaderOptions();
    limits.setCodePointLimit(maxCharacters);
    String body = text.startsWith("\uFEFF") ? text.substring(1) : text;
    try {
      return new YamlReader(new ParserImpl(new StreamReader(body), limits), faults).document();
    } catch (AbortException lost) {
      return null;
    } catch (MarkedYAMLException malformed) {
      faults.add(line(malformed, body), "", "is not YAML: " + malformed.getProblem());
    } catch (ReaderException binary) {
      int line = (int) body.codePoints().limit(binary.getPosition()).filter(c -> c == '\n').count();
      faults.add(line + 1, "", "is not YAML: it contains a character that YAML does not allow");
    } catch (YAMLException malformed) {
      faults.add("is not YAML: it is too long");
    }
    return null;
  }

  private @Nullable YamlNode document() throws AbortException {
    parser.getEvent();
    if (!(parser.peekEvent() instanceof DocumentStartEvent)) {
      return null;
    }
    parser.getEvent();
    YamlNode root = node("", 0);
    parser.getEvent();
    if (parser.peekEvent() instanceof DocumentStartEvent second) {
      faults.add(line(second), "", "a second document starts here. Use only one");
    }
    return root;
  }

  /**
   * Parses the next node.
   *
   * @param key the key path of the node, for error messages
   */
  private YamlNode node(String key, int depth) throws AbortException {
    Event event = parser.getEvent();
    int line = line(event);
    if (depth > MAX_DEPTH) {
      faults.add(line, "", "is nested too deeply");
      throw new AbortException();
    }
    if (hasAnchorOrTag(event)) {
      faults.add(
          line,
          key,
          "anchors (&), references (*) and types (!) are not supported. Write the value in full");
      throw new AbortException();
    }
    return switch (event) {
      case ScalarEvent scalar -> new Scalar(line, scalar.getValue(), scalar.isPlain());
      case SequenceStartEvent list -> {
        List<YamlNode> elements = new ArrayList<>();
        while (!(parser.peekEvent() instanceof CollectionEndEvent)) {
          elements.add(node(key, depth + 1));
        }
        parser.getEvent();
        yield new Sequence(line, List.copyOf(elements));
      }
      default -> mapping(line, key, depth);
    };
  }

  private Mapping mapping(int line, String key, int depth) throws AbortException {
    List<Entry> entries = new ArrayList<>();
    Map<String, Integer> lines = new HashMap<>();
    while (!(parser.peekEvent() instanceof CollectionEndEvent)) {
      YamlNode name = node(key, depth + 1);
      if (!(name instanceof Scalar scalar) || scalar.isNull()) {
        faults.add(name.line(), key, "a key must be a string");
        node(key, depth + 1);
        continue;
      }
      String path = key.isEmpty() ? scalar.text() : key + "." + scalar.text();
      YamlNode value = node(path, depth + 1);
      Integer before = lines.putIfAbsent(scalar.text(), name.line());
      if (before == null) {
        entries.add(new Entry(name.line(), scalar.text(), value));
      } else {
        faults.add(name.line(), path, "already set in line " + before + ". Remove one.");
      }
    }
    parser.getEvent();
    return new Mapping(line, List.copyOf(entries));
  }

  /**
   * Returns whether the event has an anchor, alias or tag. With these, the parsed document can
   * contain more than a person sees in the text.
   */
  private static boolean hasAnchorOrTag(Event event) {
    return switch (event) {
      case AliasEvent reference -> true;
      case ScalarEvent scalar -> scalar.getAnchor() != null || scalar.getTag() != null;
      case SequenceStartEvent list -> list.getAnchor() != null || list.getTag() != null;
      case org.yaml.snakeyaml.events.MappingStartEvent mapping ->
          mapping.getAnchor() != null || mapping.getTag() != null;
      default -> event instanceof NodeEvent node && node.getAnchor() != null;
    };
  }

  /**
   * Returns the line number of a syntax error. If the text ends too early, returns the line where
   * the unclosed construct starts.
   */
  private static int line(MarkedYAMLException malformed, String text) {
    Mark problem = malformed.getProblemMark();
    Mark context = malformed.getContextMark();
    boolean atEnd = problem == null || text.lines().count() <= problem.getLine();
    Mark shown = atEnd && context != null ? context : problem;
    return shown == null ? 1 : shown.getLine() + 1;
  }

  private static int line(Event event) {
    return event.getStartMark().getLine() + 1;
  }
}
