package io.etcdprobe.logs.bundle;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.etcdprobe.core.common.text.OneLine;
import io.etcdprobe.core.member.MemberInfo;
import io.etcdprobe.core.member.ReadError;
import io.etcdprobe.core.member.ReadResult;
import io.etcdprobe.fsync.host.ForeignFiles;
import io.etcdprobe.logs.local.LogTail;
import io.etcdprobe.logs.log.BundleEntry;
import io.etcdprobe.logs.scrub.SafeText;
import io.etcdprobe.watch.discovery.LogSource;
import io.etcdprobe.watch.history.HistoryFiles;
import io.etcdprobe.watch.live.loop.MemberSources;
import io.etcdprobe.watch.live.loop.MemberSources.Snapshot;
import java.io.IOException;
import java.net.URI;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Fills a {@link Bundle}. Nothing that fails or hangs stops it, because bundles are made during
 * outages. The bundle lists such parts as missing.
 */
public record Collector(Bundle bundle) {

  private static final Duration LIMIT = Duration.ofSeconds(15);

  /** The limits keep a bundle small enough to attach to a ticket. */
  private static final int MAX_RECORD_BYTES = 20_000_000;

  private static final int MAX_TRACE_BYTES = 3_000_000;

  /** Matches etcd's own metrics. k3s serves those of Kubernetes on the same page. */
  private static final Pattern METRIC =
      Pattern.compile("HTTP/|Date: |$|(# \\w+ )?(etcd|grpc|go|os|process|promhttp)_");

  /** Adds the end of the local member's log. */
  public void log(LogSource source) throws InterruptedException {
    LogTail tail = LogTail.read(source, LIMIT);
    String problem = tail.problem();
    if (problem != null) {
      bundle.missing(tail.isEmpty() ? "log" : "older log lines", problem);
    }
    tail.scrub()
        .forEach((name, content) -> {
          String path =
              Stream.of(name.split("/", -1))
                  .filter(part -> !part.isEmpty())
                  .map(Collector::fileName)
                  .collect(Collectors.joining("/"));
          bundle.add(BundleEntry.LOGS + path.replaceFirst("\\.gz$", ""), content);
        });
  }

  /** Adds the records of a history directory, and the traces of its latest incidents. */
  public void history(Path directory) throws InterruptedException {
    SortedMap<String, byte[]> files = await("history", start(() -> read(directory)));
    if (files == null) {
      return;
    }
    long skipped = files.values().stream().filter(content -> content.length == 0).count();
    if (files.isEmpty()) {
      bundle.missing("history", directory + " is empty");
    } else if (skipped > 0) {
      bundle.missing(
          skipped + " of the history's files",
          "they are empty, too large, unreadable or not trusted");
    }
    files.forEach((name, content) -> {
      if (content.length > 0) {
        bundle.add(BundleEntry.HISTORY + name, content);
      }
    });
  }

  /** Reads the newest files first. A file that is refused or too large has no content. */
  private static SortedMap<String, byte[]> read(Path directory) throws IOException {
    SortedMap<String, byte[]> files = new TreeMap<>();
    int[] left = {MAX_RECORD_BYTES, MAX_TRACE_BYTES};
    for (Path file : new HistoryFiles(directory).list().reversed()) {
      String name = String.valueOf(file.getFileName());
      if (name.endsWith(".new")) {
        continue;
      }
      int kind = name.endsWith(".gz") ? 1 : 0;
      try {
        byte[] content = ForeignFiles.read(file, left[kind] + 1);
        boolean fits = content.length <= left[kind];
        files.put(name, fits ? content : new byte[0]);
        left[kind] -= fits ? content.length : 0;
      } catch (NoSuchFileException expired) {
        // The sidecar has just deleted it.
      } catch (IOException refused) {
        files.put(name, new byte[0]);
      }
    }
    return files;
  }

  /**
   * Adds the flags and metrics of members. Call this after adding the log and the history, because
   * {@code explain} uses the metrics only if it has read neither.
   *
   * @param endpoints the client URL of each member, by name
   * @return the member list, or an empty list if no member returned it
   */
  public List<MemberInfo> members(MemberSources sources, Map<String, URI> endpoints)
      throws InterruptedException {
    Map<String, Future<Snapshot>> requests = new LinkedHashMap<>();
    endpoints.forEach((name, url) -> requests.put(name, start(() -> sources.snapshot(url))));
    List<MemberInfo> list = List.of();
    for (Map.Entry<String, Future<Snapshot>> request : requests.entrySet()) {
      String name = request.getKey();
      Snapshot snapshot = await("flags and metrics of " + name, request.getValue());
      if (snapshot == null) {
        continue;
      }
      Map<String, String> flags = answer("flags of " + name, snapshot.flags());
      if (flags != null) {
        flags(name, flags);
      }
      String page = answer("metrics of " + name, snapshot.metrics());
      if (page != null) {
        add(
            BundleEntry.METRICS + fileName(name) + ".txt",
            page.lines().filter(line -> METRIC.matcher(line).lookingAt()));
      }
      list = list.isEmpty() ? snapshot.members() : list;
    }
    for (MemberInfo member : list) {
      if (!endpoints.containsKey(member.name())
          && endpoints.values().stream()
              .map(URI::toString)
              .noneMatch(member.clientUrls()::contains)) {
        bundle.missing(
            "flags and metrics of " + member.displayName(), "check did not connect to it");
      }
    }
    return list;
  }

  /** Adds a member's flags. Only values that are known to be safe are kept. */
  public void flags(String member, Map<String, String> flags) {
    add(
        "flags/" + fileName(member) + ".txt",
        flags.entrySet().stream()
            .map(flag ->
                OneLine.of(
                    "--" + flag.getKey() + "=" + SafeText.value(flag.getKey(), flag.getValue()))));
  }

  /** Adds the member list, in the format of {@code etcdctl member list}. */
  public void memberList(List<MemberInfo> members) {
    if (members.isEmpty()) {
      bundle.missing("member list", "no member returned it");
      return;
    }
    add(
        "members.txt",
        members.stream()
            .map(member ->
                String.join(
                    ", ",
                    member.id(),
                    member.neverStarted() ? "unstarted" : "started",
                    member.name(),
                    String.join(",", member.peerUrls()),
                    String.join(",", member.clientUrls()),
                    String.valueOf(member.learner())))
            .map(line -> SafeText.text(OneLine.of(line))));
  }

  private void add(String name, Stream<String> lines) {
    bundle.add(name, lines.collect(Collectors.joining("\n")).getBytes(UTF_8));
  }

  /** Returns a name that cannot lead out of the directory in which the bundle is unpacked. */
  private static String fileName(String name) {
    return name.replaceAll("^\\.+|[/\\s\\p{Cntrl}]", "_");
  }

  private <T> @Nullable T answer(String what, ReadResult<T> result) {
    ReadError error = result.error();
    if (error != null) {
      bundle.missing(what, error.text());
    }
    return result.answer();
  }

  /** Runs a task on a platform thread, because it may hang in the kernel. */
  private static <T> Future<T> start(Callable<T> task) {
    FutureTask<T> future = new FutureTask<>(task);
    Thread.ofPlatform().daemon().name("bundle").start(future);
    return future;
  }

  private <T> @Nullable T await(String what, Future<T> task) throws InterruptedException {
    try {
      return task.get(LIMIT.toSeconds(), TimeUnit.SECONDS);
    } catch (TimeoutException hung) {
      bundle.missing(what, "timed out after " + LIMIT.toSeconds() + "s");
    } catch (ExecutionException failed) {
      bundle.missing(
          what,
          switch (failed.getCause()) {
            case NoSuchFileException file -> file.getFile() + " does not exist";
            case AccessDeniedException _ -> "permission denied. Run with sudo";
            case null, default ->
                String.valueOf(Objects.requireNonNullElse(failed.getCause(), failed).getMessage());
          });
    }
    return null;
  }
}
