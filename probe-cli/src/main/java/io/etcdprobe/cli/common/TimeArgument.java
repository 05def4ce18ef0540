package io.etcdprobe.cli.common;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.util.List;
import java.util.function.Function;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.TypeConversionException;

/** Parses the time arguments of the command line. */
public final class TimeArgument {

  private TimeArgument() {}

  /**
   * Parses a time such as {@code 2026-12-01T06:30:00Z}, {@code 2026-12-01 06:30} or {@code
   * 2026-12-01}. {@code 06:30} means the most recent 06:30, and {@code 3h} means three hours ago.
   *
   * @param option the option name, for the error message
   * @param zone the time zone for times that do not specify one
   */
  public static Instant of(String option, String text, ZoneId zone, Instant now)
      throws UsageException {
    String moment = text.strip().replace(' ', 'T');
    List<Function<String, Instant>> forms =
        List.of(
            given -> OffsetDateTime.parse(given).toInstant(),
            given -> LocalDateTime.parse(given).atZone(zone).toInstant(),
            given -> LocalDate.parse(given).atStartOfDay(zone).toInstant(),
            given -> last(LocalTime.parse(given), zone, now),
            given -> now.minus(new DurationText().convert(given)));
    for (Function<String, Instant> form : forms) {
      try {
        return form.apply(moment);
      } catch (DateTimeException | TypeConversionException another) {
        // Try the next format.
      }
    }
    throw new UsageException(
        "%s: '%s' is not a time. Use a value such as 2026-12-01T06:30, 06:30 or 3h (ago)."
            .formatted(option, text));
  }

  /** Returns {@code --since} or {@code --from}, whichever the user wrote, for error messages. */
  public static String startOption(CommandSpec command) {
    return command.commandLine().getParseResult().originalArgs().stream()
            .anyMatch(word -> word.matches("--from(=.*)?"))
        ? "--from"
        : "--since";
  }

  private static Instant last(LocalTime time, ZoneId zone, Instant now) {
    Instant today = now.atZone(zone).with(time).toInstant();
    return today.isAfter(now) ? now.atZone(zone).minusDays(1).with(time).toInstant() : today;
  }
}
