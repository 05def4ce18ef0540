package io.etcdprobe.lab.messages;

import io.etcdprobe.core.incident.Explanation;
import io.etcdprobe.core.incident.MissingInput;
import io.etcdprobe.lab.messages.LoggedCase.Result;
import io.etcdprobe.lab.report.Table;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Compares what {@code explain} finds in kept logs with the injected faults. */
@Command(
    name = "score-logs",
    description = "Scores explain on the logs of a campaign or of nights.")
@SuppressWarnings("SystemOut") // This is a command-line program.
public final class ScoreLogsCommand implements Callable<Integer> {

  private static final Set<MissingInput.Kind> ASKS_FOR_LOGS =
      Set.of(
          MissingInput.Kind.LOG,
          MissingInput.Kind.LEADER_LOG,
          MissingInput.Kind.OTHER_LOG,
          MissingInput.Kind.LOGS,
          MissingInput.Kind.LOGS_OR_METRICS,
          MissingInput.Kind.ALL_LOGS,
          MissingInput.Kind.WITNESS_LOG);

  @Parameters(
      arity = "1..*",
      paramLabel = "PATH",
      showDefaultValue = CommandLine.Help.Visibility.NEVER,
      description = "a campaign's --json file and --keep directory, or kept nights")
  List<Path> paths = new ArrayList<>();

  @Override
  public Integer call() throws IOException {
    score(cases());
    return 0;
  }

  private List<LoggedCase> cases() throws IOException {
    if (Files.isRegularFile(paths.getFirst())) {
      return LoggedCase.ofCampaign(paths.getFirst(), paths.getLast());
    }
    List<LoggedCase> all = new ArrayList<>();
    for (Path night : paths) {
      all.addAll(LoggedCase.ofNight(night));
    }
    return all;
  }

  private static void score(List<LoggedCase> cases) throws IOException {
    List<Result> together = new ArrayList<>();
    List<Result> alone = new ArrayList<>();
    for (LoggedCase each : cases) {
      Explanation all = each.explain(each.logs());
      Result result = each.judge(all, all.members());
      together.add(result);
      print(each, "all logs", result, all);
      if (all.incidents().stream()
          .flatMap(incident -> incident.missing().stream())
          .anyMatch(input -> ASKS_FOR_LOGS.contains(input.kind()))) {
        System.out.println(each.name() + " asks for a log that it was given");
      }
      for (Path log : each.logs()) {
        Explanation one = each.explain(List.of(log));
        alone.add(each.judge(one, all.members()));
        if (alone.getLast() == Result.WRONG_MEMBER) {
          print(each, "only " + log.getFileName(), alone.getLast(), one);
        }
      }
    }
    Table table = new Table("explain", "result", "all logs", "one log");
    for (Result result : Result.values()) {
      table.row(
          words(result),
          Collections.frequency(together, result),
          Collections.frequency(alone, result));
    }
    System.out.print(table.text());
  }

  private static void print(LoggedCase logged, String input, Result result, Explanation said) {
    System.out.printf(
        "%s, %s: %s. %s -> %s %s%n",
        logged.name(),
        input,
        words(result),
        logged.injected().stream()
            .map(each -> each.member() + " " + each.fault())
            .distinct()
            .toList(),
        said.verdict(),
        LoggedCase.suspects(said).stream()
            .map(each ->
                each.member() + " " + each.cause().key() + (each.confidence() == null ? "?" : ""))
            .toList());
  }

  private static String words(Result result) {
    return result.name().toLowerCase(Locale.ROOT).replace('_', ' ');
  }
}
