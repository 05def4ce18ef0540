package io.etcdprobe.watch.trace;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonStreamContext;
import com.fasterxml.jackson.core.util.JsonParserDelegate;
import io.etcdprobe.core.common.text.Step;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.regex.Pattern;

/** Encodes a record for another process of the same build, as a trace would hold it. */
public final class Message<T extends Record> {
  /** The component whose texts the rules may put into steps. */
  private static final String READINGS = "readings";

  /** The parts of a request's error, which is only shown as evidence. */
  private static final Pattern ERROR = Pattern.compile("request|text");

  private final Class<T> type;
  private final Codec codec;

  public Message(Class<T> type) {
    this.type = type;
    this.codec = Codec.of(type, false);
  }

  /** Returns the value as JSON. */
  public byte[] encode(T value) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (JsonGenerator out = TraceEncoder.JSON.createGenerator(bytes)) {
      codec.write(out, null, value);
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
    return bytes.toByteArray();
  }

  /**
   * Returns the value, or empty if the bytes are something else. In its component {@code readings},
   * each text is cut off where it stops looking like a name, so that it cannot add an instruction
   * to a step (SECURITY.md).
   */
  public Optional<T> decode(byte[] bytes) {
    try (JsonParser in = new OnlyNames(TraceEncoder.JSON.createParser(bytes))) {
      in.nextToken();
      return Optional.of(type.cast(codec.read(in, null)));
    } catch (IOException | RuntimeException invalid) {
      return Optional.empty();
    }
  }

  private static final class OnlyNames extends JsonParserDelegate {
    OnlyNames(JsonParser in) {
      super(in);
    }

    @Override
    public String getText() throws IOException {
      JsonStreamContext top = getParsingContext();
      while (!top.inRoot() && !top.getParent().inRoot()) {
        top = top.getParent();
      }
      return READINGS.equals(top.getCurrentName())
              && !ERROR.matcher(String.valueOf(currentName())).matches()
          ? Step.name(super.getText())
          : super.getText();
    }
  }
}
