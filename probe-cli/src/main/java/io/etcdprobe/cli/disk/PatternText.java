package io.etcdprobe.cli.disk;

import io.etcdprobe.cli.common.Choices;
import io.etcdprobe.core.disk.WritePattern;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Converts a pattern name on the command line to a write pattern. */
final class PatternText implements ITypeConverter<WritePattern>, Iterable<String> {

  @Override
  public WritePattern convert(String text) {
    return Arrays.stream(WritePattern.values())
        .filter(pattern -> pattern.key().equalsIgnoreCase(text))
        .findFirst()
        .orElseThrow(() -> new TypeConversionException(Choices.invalid(text, names())));
  }

  /** Lists the names for shell completion. */
  @Override
  public Iterator<String> iterator() {
    return names().iterator();
  }

  private static List<String> names() {
    return Arrays.stream(WritePattern.values()).map(WritePattern::key).toList();
  }
}
