package io.etcdprobe.lab;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.lab.scenario.Scenario;
import io.etcdprobe.lab.scenario.ScenarioFile;
import io.etcdprobe.lab.scenario.ScenarioFileTest;
import io.etcdprobe.testing.Programs;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

class LabTest {

  @Test
  void selectsScenariosByName() throws IOException {
    ScenarioCommand command =
        CommandLine.populateCommand(
            new ScenarioCommand(), "snapshot", "--runs", "3", "nospace", "--grace", "0");

    assertThat(Arguments.chosen(command.names, ScenarioFile.readAll(ScenarioFileTest.SCENARIOS)))
        .extracting(Scenario::name)
        .containsExactly("snapshot", "nospace");
    assertThat(command.runs).isEqualTo(3);
  }

  @Test
  void explainsWhyScenarioCannotRun(@TempDir Path directory) throws IOException {
    Path old = Files.writeString(directory.resolve("etcd"), "#!/bin/sh\necho --name\n");
    assertThat(old.toFile().setExecutable(true)).isTrue();
    List<Scenario> all = ScenarioFile.readAll(ScenarioFileTest.SCENARIOS);
    String etcd = directory.toString();
    ScenarioCommand one = CommandLine.populateCommand(new ScenarioCommand(), "--etcd", etcd);
    ScenarioCommand two =
        CommandLine.populateCommand(new ScenarioCommand(), "--etcd", etcd, "--etcd-next", etcd);

    assertThat(cannot(all, "rolling-upgrade", one)).contains("--etcd-next");
    assertThat(cannot(all, "rolling-upgrade", two)).isEmpty();
    assertThat(cannot(all, "k3s-ports", two)).contains("does not know --listen-client-http-urls");
    assertThat(cannot(all, "healthy-idle", one)).isEmpty();
  }

  private static String cannot(List<Scenario> all, String name, ScenarioCommand command)
      throws IOException {
    Scenario scenario =
        all.stream().filter(each -> each.name().equals(name)).findFirst().orElseThrow();
    return command.skipReason(scenario).orElse("");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          scenario --runs 0                | --runs
          scenario --runs                  | --runs
          scenario --speed 9               | --speed
          scenario --etcd /nowhere         | /nowhere
          scenario --scenarios scenarios b | no scenario b
          scenario --alert-rules pom.xml   | --prometheus
          campaign 1 --etcd-next /nowhere  | /nowhere
          campaign 5-4                     | at least 5
          campaign 1 --alert-rules pom.xml | --alert-rules
          record recordings nothing        | Baseline.java
          night 1                          | --keep
          protect                          | --keep
          protect --keep . --mode maybe    | --mode
          score-logs                       | PATH
          """)
  void rejectsInvalidCommandLine(String arguments, String message) {
    StringWriter errors = new StringWriter();

    int status = Lab.commandLine().setErr(new PrintWriter(errors)).execute(arguments.split(" "));

    assertThat(status).isEqualTo(2);
    assertThat(errors.toString()).hasLineCount(1).startsWith("lab: ").contains(message);
  }

  @Test
  void listsEveryCommandWithItsQuestion() throws Exception {
    String help = Programs.run(new ProcessBuilder("./run", "--help"));

    assertThat(Lab.commandLine().getSubcommands().keySet())
        .allSatisfy(name -> assertThat(help).containsPattern("(?m)^  " + name + " .*\\?$"));
  }
}
