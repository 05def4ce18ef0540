package io.etcdprobe.lab.bench;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.lab.Lab;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

class BenchTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          nothing                      | nothing
          allocation                   | DIR
          allocation /no/such/dir      | /no/such/dir is not a directory
          allocation . --wat           | --wat
          allocation . --pattern x     | --pattern
          c-loop . --warmup-ms -1      | --warmup-ms must be at least 0
          cluster-logs . --megabytes 0 | --megabytes must be at least 1
          distribution . --starts 0    | --starts must be at least 1
          fidelity . --rates 150,x     | is not an int
          fidelity . --rates 150,0     | --rates must be at least 1
          fidelity-cells . --seconds 0 | --seconds must be at least 1
          forecast . --settings x      | unknown setting x
          past . --megabytes 0         | --megabytes must be at least 1
          verdict --disks 1            | --disks must be at least 10
          """)
  void rejectsInvalidArgumentsWithOneLineError(String arguments, String message) {
    StringWriter errors = new StringWriter();

    int status =
        Lab.commandLine()
            .setErr(new PrintWriter(errors))
            .execute(("bench " + arguments).split(" "));

    assertThat(status).isEqualTo(2);
    assertThat(errors.toString()).hasLineCount(1).startsWith("lab: ").contains(message);
  }

  @Test
  void documentsEveryBenchmark() throws IOException {
    String readme = Files.readString(Path.of("bench/README.md"));

    assertThat(new CommandLine(new Bench()).getSubcommands().keySet())
        .allSatisfy(name -> assertThat(readme).contains("lab/run bench " + name + " "));
  }
}
