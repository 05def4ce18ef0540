package io.etcdprobe.watch.trace;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Converts the command of an older recording to today's settings (decision 0103). */
final class CommandMigration {

  /** The first entry of a recording from etcd-probe 0.1, which has the command line. */
  record CommandLine(String version, List<String> arguments) {

    static final Input<CommandLine> INPUT = Input.of("command", CommandLine.class);

    /** Parses {@code [kubectl] COMMAND --SETTING[=VALUE]... -- OPERAND...}. */
    RecordedCommand parse() {
      boolean plugin = arguments.indexOf("kubectl") == 0;
      int name = plugin ? 1 : 0;
      int end = arguments.indexOf("--");
      if (end <= name) {
        throw new IllegalArgumentException("no command");
      }
      Map<String, String> given = new HashMap<>();
      for (String word : arguments.subList(name + 1, end)) {
        String[] parts = word.replaceFirst("^--", "").split("=", 2);
        given.merge(parts[0], parts.length == 1 ? "true" : parts[1], (a, b) -> a + "," + b);
      }
      List<String> operands = arguments.subList(end + 1, arguments.size());
      return new RecordedCommand(version, arguments.get(name), plugin, given, Map.of(), operands);
    }
  }

  private final Map<String, String> given;
  private final Map<String, String> defaults;

  private CommandMigration(RecordedCommand recorded) {
    given = new HashMap<>(recorded.given());
    defaults = new HashMap<>(recorded.defaults());
  }

  /** Returns a recorded command of any version as this version would have recorded it. */
  static RecordedCommand of(RecordedCommand recorded) {
    CommandMigration settings = new CommandMigration(recorded);
    if (recorded.name().equals("can-stop")) {
      settings.migrateCanStop();
    }
    return new RecordedCommand(
        recorded.version(),
        recorded.name(),
        recorded.plugin(),
        settings.given,
        settings.defaults,
        recorded.operands());
  }

  /** Has one row for each setting that an older recording lacks, or has under another name. */
  private void migrateCanStop() {
    rename("duration", "observe");
    assume("no-hold", String.valueOf(!given.containsKey("hold") && !given.containsKey("release")));
    assume("observe", "35s");
    assume("purpose", "restart");
    assume("wait", "0s");
  }

  private void rename(String before, String now) {
    String value = given.remove(before);
    if (value != null) {
      given.put(now, value);
    }
  }

  /** Sets the value that a setting had in the versions that did not record it. */
  private void assume(String setting, String value) {
    if (!given.containsKey(setting)) {
      defaults.putIfAbsent(setting, value);
    }
  }
}
