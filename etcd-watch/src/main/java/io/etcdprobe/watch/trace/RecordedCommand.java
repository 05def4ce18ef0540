package io.etcdprobe.watch.trace;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * The first entry of a recording. It names settings and not options, so it stays valid when an
 * option is renamed. A switch has the value {@code true} or {@code false}.
 *
 * @param version the version of etcd-probe that recorded it, such as 0.1.0
 * @param name the command, such as {@code check}
 * @param plugin whether it ran as the kubectl plugin
 * @param given the settings that the user chose, without credentials
 * @param defaults the values that the other settings had
 * @param operands the arguments that are not options, such as the member
 */
public record RecordedCommand(
    String version,
    String name,
    boolean plugin,
    Map<String, String> given,
    Map<String, String> defaults,
    List<String> operands) {

  static final Input<RecordedCommand> INPUT = Input.of("command settings", RecordedCommand.class);

  public RecordedCommand {
    given = Map.copyOf(given);
    defaults = Map.copyOf(defaults);
    operands = List.copyOf(operands);
  }

  boolean newerThan(String other) {
    return Arrays.compare(numbers(version), numbers(other)) > 0;
  }

  private static int[] numbers(String version) {
    return Pattern.compile("\\d{1,9}")
        .matcher(version)
        .results()
        .limit(3)
        .mapToInt(number -> Integer.parseInt(number.group()))
        .toArray();
  }
}
