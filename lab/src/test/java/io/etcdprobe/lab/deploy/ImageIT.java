package io.etcdprobe.lab.deploy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.etcdprobe.testing.Nightly;
import io.etcdprobe.testing.Require;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Nightly
class ImageIT {

  private static final Path DOCKERFILE = Path.of("../examples/docker/Dockerfile");
  private static final Path LAUNCHER = Path.of("../probe-cli/src/dist/bin/etcd-probe");
  private static final String HOME = "/opt/etcd-probe";

  /**
   * Matches the glibc libraries in the base image. A dependency on any other library would require
   * a different base image.
   */
  private static final Pattern GLIBC =
      Pattern.compile(
          "(libc|libm|libdl|libpthread|librt|libresolv)\\.so\\.\\d+|ld-linux.*|linux-vdso.*");

  @Test
  void dockerfileUsesValidInstructionsAndExpectedStages() throws IOException {
    List<String> instructions = instructions();
    List<String> known =
        List.of(
            "ARG",
            "CMD",
            "COPY",
            "ENTRYPOINT",
            "ENV",
            "EXPOSE",
            "FROM",
            "LABEL",
            "RUN",
            "STOPSIGNAL",
            "USER");

    assertThat(instructions).first().asString().matches("(ARG|FROM) .*");
    assertThat(instructions)
        .allSatisfy(line -> assertThat(known).contains(line.split(" ")[0]))
        .contains("USER 65532:65532", "STOPSIGNAL SIGTERM");
    assertThat(images())
        .containsExactly("debian:13-slim", "gcr.io/distroless/base-debian13:nonroot");
    // The distroless base image has no shell, so its stages cannot use RUN.
    assertThat(
            instructions.subList(
                instructions.indexOf(from("gcr.io/distroless")), instructions.size()))
        .noneMatch(line -> line.startsWith("RUN "));
    // The last stage is the one that Docker builds when no target is given.
    assertThat(instructions)
        .filteredOn(line -> line.startsWith("FROM "))
        .last()
        .isEqualTo("FROM runtime AS sidecar");
  }

  @Test
  void dockerfileSetsSameEnvironmentVariablesAsLauncher() throws IOException {
    Matcher exported =
        Pattern.compile("(?m)^\\s*export (\\S+=\\S+)$").matcher(Files.readString(LAUNCHER));
    List<String> environment = new ArrayList<>();
    while (exported.find()) {
      environment.add("ENV " + exported.group(1));
    }

    assertThat(instructions().stream().filter(line -> line.startsWith("ENV ")).distinct())
        .isEqualTo(environment);
  }

  @Test
  void needsOnlyGlibcAndNoShellOrRootToRun(@TempDir Path directory) throws Exception {
    Require.root();
    Require.programs("unshare", "setpriv", "ldd");
    assumeFalse(
        "Debian".equals(System.getProperty("java.vendor")),
        "the images need another JDK, because Debian's runtime also requires libstdc++ and zlib");
    Path archive = archive(Tool.distribution());
    Path root = Files.createDirectory(directory.resolve("root"));
    Path probed = Files.createDirectory(directory.resolve("probed"));
    Path steps = directory.resolve("steps.sh");
    Files.write(
        steps,
        instructions().stream()
            .filter(line -> line.startsWith("RUN "))
            .map(line -> line.substring("RUN ".length()).replace("/archives", "\"$1\""))
            .map(line -> "(" + line + ")")
            .toList());
    String script =
        Tool.untilItProbes(
            """
            set -eu
            steps=$1 archives=$2 root=$3 probed=$4 libraries=$5
            mount --bind "$archives" "$root" # The next mount may hide that path.
            mount -t tmpfs -o mode=0755 none /opt
            sh -eu "$steps" "$root"
            %1$s/bin/etcd-probe --version | sed 's/^/launcher: /'
            mount -t tmpfs -o mode=0755 none "$root"
            mkdir "$root/usr" && cp -a /opt/commands "$root/usr/bin"
            mkdir -p "$root%1$s" "$root/proc" "$root/sys" "$root/dev" "$root/tmp" "$root/probe"
            for library in $libraries; do cp -L --parents "$library" "$root"; done
            mount --bind "%1$s" "$root%1$s"
            mount -o remount,bind,ro "$root%1$s"
            mount -t proc none "$root/proc"
            mount -t sysfs -o ro none "$root/sys"
            for device in null random urandom; do
              touch "$root/dev/$device" && mount --bind "/dev/$device" "$root/dev/$device"
            done
            chown 65532:65532 "$probed"
            mount --bind "$probed" "$root/probe"
            mount -t tmpfs none /dev/shm
            mount -o remount,ro "$root"
            ! touch "$root/opt/etcd-probe-was-here" 2>/dev/null || echo "it is writable"
            export %4$s JAVA_TOOL_OPTIONS=-XX:+UseG1GC JDK_JAVA_OPTIONS=-javaagent:/no.jar _JAVA_OPTIONS=-Xmx9m
            setpriv --no-new-privs chroot --userspec=65532:65532 "$root" %2$s --version
            setpriv --no-new-privs chroot --userspec=65532:65532 "$root" etcd-probe --version | sed 's/^/exec: /'
            setpriv --no-new-privs chroot --userspec=65532:65532 "$root" %3$s sidecar \\
              --listen=127.0.0.1:0 --endpoints=$endpoint --probe-dir=/probe >/dev/shm/log 2>&1 &
            set -- - - /dev/shm/log
            """
                .formatted(HOME, entryPoint("tool"), entryPoint("sidecar"), environment()));

    Tool.Result result =
        Tool.run(
            "unshare",
            "--mount",
            "--propagation=private",
            "sh",
            "-c",
            script,
            "sh",
            steps.toString(),
            archive.getParent().toString(),
            root.toString(),
            probed.toString(),
            String.join(" ", libraries(Tool.distribution())));

    assertThat(result.output())
        .contains("\netcd-probe 0.2.0", "exec: etcd-probe 0.2.0", "launcher: etcd-probe 0.2.0")
        .contains("probe of /probe: running")
        .contains("ended with 0")
        .doesNotContain("is writable", "missing or outdated", "Picked up");
    try (Stream<Path> left = Files.list(probed)) {
      assertThat(left).isEmpty();
    }
  }

  /** Returns the path of the distribution's tar.gz archive. */
  static Path archive(Path distribution) {
    Path archive = distribution.getParent().resolveSibling(distribution.getFileName() + ".tar.gz");
    Require.that(Files.exists(archive), "" + archive.getFileName());
    return archive;
  }

  /**
   * Returns the system libraries that the Java runtime links against, including the dynamic loader.
   */
  static List<String> libraries(Path distribution) throws Exception {
    List<String> command = new ArrayList<>(List.of("ldd"));
    command.add(distribution.resolve("runtime/bin/java").toString());
    try (Stream<Path> files = Files.walk(distribution.resolve("runtime/lib"))) {
      files
          .filter(file -> file.toString().endsWith(".so"))
          .map(Path::toString)
          .forEach(command::add);
    }
    List<String> libraries = new ArrayList<>();
    for (String line : Tool.run(command).output().lines().toList()) {
      Matcher path = Pattern.compile("(/\\S+) \\(0x").matcher(line);
      if (path.find() && !path.group(1).startsWith(distribution.toString())) {
        assertThat(Path.of(path.group(1)).getFileName().toString()).matches(GLIBC);
        libraries.add(path.group(1));
      }
    }
    assertThat(libraries).anyMatch(library -> library.contains("libc.so"));
    return libraries.stream().distinct().toList();
  }

  /** Returns the entry point of a Dockerfile stage as a shell command. */
  private static String entryPoint(String stage) throws IOException {
    List<String> instructions = instructions();
    String line =
        instructions
            .subList(instructions.indexOf("FROM runtime AS " + stage), instructions.size())
            .stream()
            .filter(instruction -> instruction.startsWith("ENTRYPOINT "))
            .findFirst()
            .orElseThrow();
    return String.join(
        " ", new ObjectMapper().readValue(line.substring("ENTRYPOINT ".length()), String[].class));
  }

  private static String environment() throws IOException {
    return from("ENV ").substring("ENV ".length());
  }

  /**
   * Returns the first Dockerfile instruction that starts with {@code start} or with {@code "FROM "
   * + start}.
   */
  private static String from(String start) throws IOException {
    return instructions().stream()
        .filter(line -> line.startsWith(start) || line.startsWith("FROM " + start))
        .findFirst()
        .orElseThrow();
  }

  /** Returns the external base images that the Dockerfile uses, without their digests. */
  static List<String> images() throws IOException {
    return instructions().stream()
        .filter(line -> line.matches("FROM [^ ]+[:/].*"))
        .map(line -> line.split("[ @]")[1])
        .toList();
  }

  /** Returns the Dockerfile's instructions, one per line and without comments. */
  private static List<String> instructions() throws IOException {
    return Files.readString(DOCKERFILE)
        .replaceAll("(?m)^#.*\n", "")
        .replace("\\\n", " ")
        .lines()
        .map(line -> line.strip().replaceAll("\\s+", " "))
        .filter(line -> !line.isEmpty())
        .toList();
  }
}
