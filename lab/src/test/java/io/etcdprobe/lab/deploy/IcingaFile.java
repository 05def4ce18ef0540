package io.etcdprobe.lab.deploy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses the commands in an Icinga 2 configuration file. It supports only the syntax that the
 * example configuration uses.
 */
final class IcingaFile {

  private static final Pattern CONSTANT = Pattern.compile("(?m)^const (\\w+) = \"(.*)\"$");
  private static final Pattern WORD = Pattern.compile("\"([^\"]*)\"|(\\w+)");
  private static final Pattern ARGUMENT =
      Pattern.compile("(?m)^    \"([^\"]+)\" = (?:\"\\$(\\w+)\\$\"|\\{([^}]*)})");
  private static final Pattern MACRO = Pattern.compile("(?:value|set_if) = \"\\$(\\w+)\\$\"");
  private static final Pattern VARIABLE =
      Pattern.compile("(?m)^  vars\\.(\\w+) = \"?([^\"\\n]*)\"?$");

  private final String text;
  private final Map<String, String> constants = new HashMap<>();

  IcingaFile(Path file) throws IOException {
    text = Files.readString(file);
    CONSTANT.matcher(text).results().forEach(one -> constants.put(one.group(1), one.group(2)));
  }

  /**
   * Returns the command line that Icinga would run for a service.
   *
   * @param host the host's variables. A service variable with the same name overrides the host's
   *     value.
   */
  List<String> commandOf(String service, Map<String, String> host) {
    String applied = block("apply Service \"" + service + "\" {");
    Map<String, String> variables = new HashMap<>(host);
    VARIABLE.matcher(applied).results().forEach(one -> variables.put(one.group(1), one.group(2)));
    String name = first("check_command = \"([^\"]+)\"", applied).group(1);
    String command = block("object CheckCommand \"" + name + "\" {");
    List<String> words = new ArrayList<>();
    WORD.matcher(first("command = \\[(.*)]", command).group(1))
        .results()
        .forEach(word ->
            words.add(
                word.group(1) != null
                    ? word.group(1)
                    : constants.getOrDefault(word.group(2), "?")));
    ARGUMENT
        .matcher(command)
        .results()
        .forEach(argument -> words.addAll(given(argument, variables)));
    return words;
  }

  private static List<String> given(MatchResult argument, Map<String, String> variables) {
    String details = argument.group(3) == null ? "" : argument.group(3);
    String macro = argument.group(2) != null ? argument.group(2) : first(MACRO, details).group(1);
    String value = variables.get(macro);
    if (value == null) {
      return List.of();
    }
    if (details.contains("set_if")) {
      return value.equals("true") ? List.of(argument.group(1)) : List.of();
    }
    return details.contains("skip_key = true") ? List.of(value) : List.of(argument.group(1), value);
  }

  private String block(String beginning) {
    int start = text.indexOf(beginning);
    if (start < 0) {
      throw new IllegalStateException("no " + beginning);
    }
    return text.substring(start, text.indexOf("\n}", start));
  }

  private static MatchResult first(String pattern, String text) {
    return first(Pattern.compile(pattern), text);
  }

  private static MatchResult first(Pattern pattern, String text) {
    Matcher matcher = pattern.matcher(text);
    if (!matcher.find()) {
      throw new IllegalStateException("no " + pattern + " in " + text);
    }
    return matcher.toMatchResult();
  }
}
