package io.etcdprobe.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.cli.MarkdownPage.Block;
import io.etcdprobe.cli.settings.KubernetesOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;

/** Parses every etcd-probe command in the shell blocks of the docs, without running it. */
class GuideCommandsTest {

  private static final CommandSpec PROGRAM = EtcdProbe.parser().getCommandSpec();

  private static final String WORD =
      "(?:'[^']*+'|\"(?:\\\\.|[^\"\\\\])*+\"|\\$\\([^()]*+\\)|\\\\.|[^\\s;&|()<>'\"])++";

  /** Matches a comment, a redirection, the end of a command (group 1) or a word (group 2). */
  private static final Pattern TOKEN =
      Pattern.compile("#.*|\\d?[<>]++&? *+" + WORD + "|([\\n;&|()])|(" + WORD + ")");

  /** Matches the words that can come before the name of the program. */
  private static final Pattern PREFIX =
      Pattern.compile("sudo|exec|time|if|then|else|while|until|do|!|\\w+=.*");

  @Test
  void everyCommandInTheDocsParses() throws IOException {
    List<Path> checked = new ArrayList<>();
    List<String> problems = new ArrayList<>();
    for (MarkdownPage page : MarkdownPage.all()) {
      for (Block block : page.blocks()) {
        for (List<String> call : calls(script(block))) {
          checked.add(page.file());
          problem(call)
              .ifPresent(problem ->
                  problems.add("%n%s:%d: %s: %s".formatted(page, block.line(), call, problem)));
        }
      }
    }

    assertThat(problems).isEmpty();
    assertThat(checked).filteredOn(file -> file.startsWith("docs/guides")).hasSizeGreaterThan(20);
    assertThat(checked).contains(Path.of("docs/troubleshooting.md"));
  }

  @Test
  void requiresAShellBlockAfterEachTestMarkerInTheDocs() throws IOException {
    long total = 0;
    for (MarkdownPage page : MarkdownPage.all()) {
      long markers =
          page.prose()
              .lines()
              .filter(line -> line.strip().equals(MarkdownPage.TEST_MARKER))
              .count();
      assertThat(page.blocks())
          .as("marked sh blocks in %s", page)
          .filteredOn(block -> block.marked() && block.language().equals("sh"))
          .hasSize((int) markers);
      total += markers;
    }

    assertThat(total).isPositive();
  }

  @Test
  void findsEtcdProbeOnlyWhereAScriptRunsItAsACommand() {
    String script =
        """
        sudo ./etcd-probe check \\
          --format json 2>/dev/null | jq '.a | .b'  # etcd-probe top
        if A=1 etcd-probe can-stop "$member"; then ssh m2 'sudo etcd-probe disk'; fi
        kubectl -n etcd-probe exec ds/etcd-probe -- etcd-probe watch > log
        status=$(etcd-probe demo)
        helm install etcd-probe ./chart && kubectl -n etcd-probe top pod
        """;

    assertThat(calls(script))
        .extracting(call -> String.join(" ", call))
        .containsExactly("check --format json", "can-stop $member", "disk", "watch", "demo");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "chek",
        "check --verbos",
        "check --duration soon",
        "check m2",
        "ioping --nope .",
        "check -n shop",
        "kubectl check --endpoints m1"
      })
  void rejectsInvalidCommandsOptionsAndValues(String call) {
    assertThat(problem(List.of(call.split(" ", -1)))).isPresent();
  }

  /**
   * Returns the commands in a Markdown code block. For a shell block, returns the whole text. For a
   * console block, returns only the lines that start with a prompt.
   */
  private static String script(Block block) {
    // The parser reads --config, so it gets the file that the packages install at that path.
    String joined =
        block
            .text()
            .replace("\\\n", " ")
            .replace("/etc/etcd-probe/probe.yaml", "../examples/systemd/probe.yaml");
    return Set.of("sh", "bash").contains(block.language())
        ? joined
        : joined
            .lines()
            .filter(line -> line.startsWith("$ "))
            .map(line -> line.substring(2))
            .collect(Collectors.joining("\n"));
  }

  /** Returns the arguments of each call of etcd-probe in a shell script. */
  private static List<List<String>> calls(String script) {
    List<List<String>> calls = new ArrayList<>();
    List<String> words = new ArrayList<>();
    for (MatchResult token : TOKEN.matcher(script.replace("\\\n", " ") + "\n").results().toList()) {
      if (token.group(1) != null) {
        arguments(words).ifPresent(calls::add);
        words.clear();
      } else if (token.group(2) != null) {
        String word = token.group(2).replaceAll("'([^']*)'|\"([^\"]*)\"", "$1$2");
        words.add(word);
        if (word.matches("(?s).*\\$\\(.*etcd-probe .*\\).*")) {
          calls.addAll(calls(word.substring(word.indexOf("$(") + 2)));
        } else if (word.matches("(?s)(sudo )?etcd-probe .*")) {
          calls.addAll(calls(word));
        }
      }
    }
    return calls;
  }

  private static Optional<List<String>> arguments(List<String> words) {
    long program = words.stream().takeWhile(PREFIX.asMatchPredicate()).count();
    for (int i = 0; i < words.size(); i++) {
      List<String> rest = List.copyOf(words.subList(i + 1, words.size()));
      // Decides whether this word is in a position where it runs as a program. After kubectl,
      // docker or ssh, "etcd-probe" can also be the name of a namespace or a Helm release.
      boolean runs =
          i == program
              || (i > 0 && words.get(i - 1).equals("--"))
              || (i > 0
                  && !words.get(i - 1).matches("-n|--namespace")
                  && !rest.isEmpty()
                  && PROGRAM.subcommands().containsKey(rest.getFirst()));
      if (runs && words.get(i).matches("(\\S*/)?etcd-probe(:\\S+)?")) {
        boolean plugin = i > 0 && words.get(i - 1).equals(KubectlPlugin.WORD);
        return Optional.of(
            plugin ? Stream.concat(Stream.of(KubectlPlugin.WORD), rest.stream()).toList() : rest);
      }
    }
    return Optional.empty();
  }

  private static Optional<String> problem(List<String> call) {
    if (!call.isEmpty() && call.getFirst().equals("ioping")) {
      // ioping has its own parser, which prints the help only if all options are valid.
      ProbeProcess.Result help =
          ProbeProcess.inside(Stream.concat(call.stream(), Stream.of("-h")).toArray(String[]::new));
      return help.status() == 0 ? Optional.empty() : Optional.of(help.err());
    }
    try {
      boolean plugin = !call.isEmpty() && call.getFirst().equals(KubectlPlugin.WORD);
      CommandLine parser =
          plugin
              ? EtcdProbe.parser(new KubectlPlugin(new KubernetesOptions()), "")
              : EtcdProbe.parser(call.isEmpty() ? "" : call.getFirst());
      CommandLine last =
          parser
              .parseArgs(call.stream().skip(plugin ? 1 : 0).toArray(String[]::new))
              .asCommandLineList()
              .getLast();
      if (!last.getUnmatchedArguments().isEmpty()) {
        return Optional.of("unknown: " + last.getUnmatchedArguments());
      }
      return Optional.empty();
    } catch (ParameterException mistake) {
      return Optional.of(String.valueOf(mistake.getMessage()));
    }
  }
}
