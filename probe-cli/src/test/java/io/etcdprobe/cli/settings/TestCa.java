package io.etcdprobe.cli.settings;

import io.etcdprobe.testing.Programs;
import io.etcdprobe.testing.Require;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Issues certificates with openssl, as NAME.crt and NAME.key in one directory. */
final class TestCa {

  private final Path directory;
  private final String ca;

  TestCa(Path directory, String ca) throws IOException, InterruptedException {
    this.directory = Files.createDirectories(directory);
    this.ca = ca;
    request(ca, "-addext basicConstraints=critical,CA:TRUE");
  }

  /** Issues a certificate for 127.0.0.1 with the given extended key usages. */
  void issue(String name, String usages) throws IOException, InterruptedException {
    request(
        name,
        "-CA %1$s.crt -CAkey %1$s.key -addext subjectAltName=IP:127.0.0.1".formatted(ca)
            + " -addext basicConstraints=critical,CA:FALSE -addext extendedKeyUsage="
            + usages);
  }

  private void request(String name, String options) throws IOException, InterruptedException {
    Require.programs("openssl");
    String words =
        "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 365"
            + " -subj /CN=%1$s -keyout %1$s.key -out %1$s.crt ".formatted(name);
    List<String> command = new ArrayList<>(List.of((words + options).split(" ", -1)));
    Programs.run(new ProcessBuilder(command).directory(directory.toFile()));
  }
}
