package io.etcdprobe.fsync.host.facts;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Gets the status of a device from dmsetup(8), because sysfs has neither a pool's usage, the failed
 * paths nor the loaded tables.
 *
 * <p>The kernel can block that request while a pool's disk hangs. So another process makes it,
 * which cannot keep ours from exiting. Only the first call waits for it, for at most a second.
 * Until it answers, the last status stays valid and no other process is started.
 */
final class MapperStatus {

  /** Written by etcd-probe-dm-status.service, for the processes that are not root. */
  private static final Path SAVED = Path.of("/run/etcd-probe-dm-status/status");

  private static final Path CONTROL = Path.of("/dev/mapper/control");
  private static final Duration REFRESH = Duration.ofSeconds(2);
  private static final Duration STALE = Duration.ofMinutes(1);

  /** The latest request for a device, and what to use until it has a result. */
  private record Request(
      long nanos, CompletableFuture<String> result, CompletableFuture<String> meanwhile) {}

  private static final Map<List<String>, Request> REQUESTS = new ConcurrentHashMap<>();

  private MapperStatus() {}

  /**
   * Returns the status line of a device without its name, or an empty string if it is not visible.
   */
  static String of(String mapping) {
    // Without --noflush, a pool would first commit its metadata.
    String status = latest(List.of("status", "--noflush", "--", mapping));
    return status.isEmpty() ? saved(SAVED, mapping, Instant.now()) : status;
  }

  /**
   * Returns a line for each device that says which tables it has: Live, Inactive, Both or None.
   * Returns an empty string if that is not visible.
   */
  static String tables() {
    return latest(List.of("info", "-c", "--noheadings", "-o", "tables_loaded"));
  }

  private static String latest(List<String> arguments) {
    if (!Files.isWritable(CONTROL)) {
      return "";
    }
    Request request = Objects.requireNonNull(REQUESTS.compute(arguments, MapperStatus::refreshed));
    return request.result.getNow(request.meanwhile.join());
  }

  private static Request refreshed(List<String> arguments, @Nullable Request last) {
    long now = System.nanoTime();
    if (last != null && (now - last.nanos < REFRESH.toNanos() || !last.result.isDone())) {
      return last;
    }
    CompletableFuture<String> result =
        CompletableFuture.supplyAsync(
            () -> ask(arguments), Thread.ofPlatform().daemon().name("dmsetup")::start);
    return new Request(
        now,
        result,
        last == null || now - last.nanos > STALE.toNanos()
            ? result.copy().completeOnTimeout("", 1, TimeUnit.SECONDS)
            : last.result);
  }

  private static String ask(List<String> arguments) {
    // The PATH of cron lacks /sbin.
    String program = Files.isExecutable(Path.of("/sbin/dmsetup")) ? "/sbin/dmsetup" : "dmsetup";
    try (InputStream output =
        new ProcessBuilder(Stream.concat(Stream.of(program), arguments.stream()).toList())
            .redirectError(ProcessBuilder.Redirect.DISCARD)
            .start()
            .getInputStream()) {
      return new String(output.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException missing) {
      return "";
    }
  }

  static String saved(Path file, String mapping, Instant now) {
    Instant written = Instant.ofEpochMilli(file.toFile().lastModified());
    String all =
        Duration.between(written, now).abs().compareTo(STALE) > 0 ? null : SmallFile.text(file);
    String prefix = mapping + ": ";
    return Objects.requireNonNullElse(all, "")
        .lines()
        .filter(line -> line.startsWith(prefix))
        .map(line -> line.substring(prefix.length()))
        .findFirst()
        .orElse("");
  }
}
