package io.etcdprobe.watch.discovery;

import io.etcdprobe.fsync.host.ForeignFiles;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The place where a member on this machine keeps its log. */
public sealed interface LogSource {

  /** Returns a short name for messages. */
  String name();

  /** Returns a shell command that prints the end of the log, even after etcd has exited. */
  String command();

  /** A log that only a program can read. */
  sealed interface Printed extends LogSource {

    /** Returns the command that prints the last lines with their times, the oldest first. */
    List<String> arguments(int lines);

    /** Returns the reason for a failure, from the last line that the program printed. */
    default String reason(String lastLine) {
      return lastLine;
    }
  }

  /** A log in files. */
  sealed interface Stored extends LogSource {

    /**
     * Returns the files, the newest first. This may block while the file system hangs.
     *
     * @throws IOException if there is no file, or a directory cannot be read
     */
    List<Path> files() throws IOException;

    /** Opens one of the files for reading. */
    FileChannel open(Path file) throws IOException;
  }

  /**
   * The systemd journal.
   *
   * @param filter the options of journalctl that select etcd's lines, such as {@code -u etcd}
   */
  record Journal(String filter) implements Printed {
    /**
     * Selects the lines with etcd's tag from some users. The kernel confirms a line's user, but not
     * its tag.
     */
    static Journal tagged(Set<Long> users) {
      return new Journal(
          users.stream()
              .filter(uid -> uid >= 0)
              .sorted()
              .map(uid -> " _UID=" + uid)
              .collect(Collectors.joining("", "-t etcd", "")));
    }

    @Override
    public String name() {
      return "journalctl " + filter;
    }

    @Override
    public String command() {
      return name() + " -n 50";
    }

    @Override
    public List<String> arguments(int lines) {
      // Without --all, journalctl replaces long lines with their size.
      return List.of((name() + " -q --all --no-pager -o short-iso-precise -n " + lines).split(" "));
    }
  }

  /**
   * The output of a container, through the API server.
   *
   * @param kubectl the command that prints it, without options for the format
   */
  record Container(String name, List<String> kubectl) implements Printed {

    @Override
    public String command() {
      return String.join(" ", kubectl) + " --tail 50";
    }

    @Override
    public List<String> arguments(int lines) {
      return Stream.concat(kubectl.stream(), Stream.of("--timestamps", "--tail=" + lines)).toList();
    }

    @Override
    public String reason(String lastLine) {
      return lastLine.contains("(Forbidden)")
          ? "you lack the permission to get pods/log. Add this rule to your Role: {apiGroups:"
              + " [\"\"], resources: [pods/log], verbs: [get]}"
          : lastLine;
    }
  }

  /** The output of a Docker container. */
  record Docker(String container) implements Printed {

    @Override
    public String name() {
      return "docker logs " + container;
    }

    @Override
    public String command() {
      return "docker logs --tail 50 " + container;
    }

    @Override
    public List<String> arguments(int lines) {
      return List.of("docker", "logs", "--timestamps", "--tail", String.valueOf(lines), container);
    }
  }

  /**
   * The kubelet's copy of a static pod's output, which needs neither crictl nor an API server. Each
   * restart of the container and each rotation starts a new file.
   *
   * @param directory the directory that has a subdirectory for each pod
   */
  record Pods(Path directory, String namespace) implements Stored {

    @Override
    public String name() {
      return Layout.POD_LOGS + "/" + namespace + "_etcd-*";
    }

    @Override
    public String command() {
      return "sh -c 'tail -n 50 " + name() + "/etcd/*.log'";
    }

    @Override
    public List<Path> files() throws IOException {
      List<Path> files = new ArrayList<>();
      for (Path pod : list(directory, namespace + "_etcd-*")) {
        if (Files.isDirectory(pod.resolve("etcd"))) {
          files.addAll(list(pod.resolve("etcd"), "*.log*"));
        }
      }
      // The files are links if the runtime is Docker.
      files.removeIf(file -> !Files.isRegularFile(file));
      if (files.isEmpty()) {
        throw new NoSuchFileException(name());
      }
      files.sort(Comparator.comparingLong((Path file) -> file.toFile().lastModified()).reversed());
      return files;
    }

    @Override
    public FileChannel open(Path file) throws IOException {
      return FileChannel.open(file);
    }

    private static List<Path> list(Path parent, String glob) throws IOException {
      try (DirectoryStream<Path> entries = Files.newDirectoryStream(parent, glob)) {
        List<Path> all = new ArrayList<>();
        entries.forEach(all::add);
        return all;
      } catch (DirectoryIteratorException failed) {
        throw failed.getCause();
      }
    }
  }

  /**
   * A file that the running member writes to.
   *
   * @param descriptor the link in /proc, which also works if the file was renamed or deleted
   * @param name the file's path, as the member sees it
   */
  record OpenFile(Path descriptor, String name) implements Stored {

    @Override
    public String command() {
      return "tail -n 50 " + descriptor;
    }

    @Override
    public List<Path> files() {
      return List.of(descriptor);
    }

    @Override
    public FileChannel open(Path file) throws IOException {
      return ForeignFiles.ofProcess(file);
    }
  }
}
