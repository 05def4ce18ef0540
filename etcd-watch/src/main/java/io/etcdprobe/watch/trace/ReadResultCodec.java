package io.etcdprobe.watch.trace;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.etcdprobe.core.member.ReadError;
import io.etcdprobe.core.member.ReadResult;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * Writes the result of a request as an array of three values. The first is the start time, in
 * microseconds since the previous request started. The second is the latency in microseconds, and
 * the third is the response. For a failed request, the response is null and the error is a fourth
 * value.
 */
record ReadResultCodec(Codec response) implements Codec {

  private static final Codec ERROR = Codec.of(ReadError.class, false);

  @Override
  public void write(JsonGenerator out, @Nullable Object previous, Object value) throws IOException {
    ReadResult<?> before = (ReadResult<?>) previous;
    ReadResult<?> now = (ReadResult<?>) value;
    long start = micros(now.startNanos());
    out.writeStartArray();
    out.writeNumber(start - (before == null ? 0 : micros(before.startNanos())));
    out.writeNumber(micros(now.endNanos()) - start);
    response.writeOrNull(out, before == null ? null : before.answer(), now.answer());
    if (now.error() != null) {
      ERROR.write(out, before == null ? null : before.error(), now.error());
    }
    out.writeEndArray();
  }

  @Override
  public Object read(JsonParser in, @Nullable Object previous) throws IOException {
    Codec.expect(in, JsonToken.START_ARRAY);
    ReadResult<?> before = (ReadResult<?>) previous;
    long start = (before == null ? 0 : before.startNanos()) + nextNanos(in);
    long end = start + nextNanos(in);
    in.nextToken();
    Object answer = response.readOrNull(in, before == null ? null : before.answer());
    ReadError error = null;
    if (answer == null) {
      in.nextToken();
      error = (ReadError) ERROR.read(in, before == null ? null : before.error());
    }
    in.nextToken();
    Codec.expect(in, JsonToken.END_ARRAY);
    return new ReadResult<>(start, end, answer, error);
  }

  private static long micros(long nanos) {
    return Math.floorDiv(nanos, 1000);
  }

  private static long nextNanos(JsonParser in) throws IOException {
    in.nextToken();
    return 1000 * in.getLongValue();
  }
}
