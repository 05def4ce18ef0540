package io.etcdprobe.fsync.host.facts;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Gets the status of a device from dmsetup(8), because sysfs has neither a pool's usage nor the
 * failed paths.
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

  private static final Map<String, Request> REQUESTS = new ConcurrentHashMap<>();

  private MapperStatus() {}

  /**
   * Returns the status line of a device without its name, or an empty string if it is not visible.
   */
  static String of(String mapping) {
    String status = "";
    if (Files.isWritable(CONTROL)) {
      Request request = Objects.requireNonNull(REQUESTS.compute(mapping, MapperStatus::refreshed));
      status = request.result.getNow(request.meanwhile.join());
    }
    return status.isEmpty() ? saved(SAVED, mapping, Instant.now()) : status;
  }

  private static Request refreshed(String mapping, @Nullable Request last) {
    long now = System.nanoTime();
    if (last != null && (now - last.nanos < REFRESH.toNanos() || !last.result.isDone())) {
      return last;
    }
    CompletableFuture<String> result =
        CompletableFuture.supplyAsync(
            () -> ask(mapping), Thread.ofPlatform().daemon().name("dmsetup")::start);
    return new Request(
        now,
        result,
        last == null || now - last.nanos > STALE.toNanos()
            ? result.copy().completeOnTimeout("", 1, TimeUnit.SECONDS)
            : last.result);
  }

  private static String ask(String mapping) {
    // Without --noflush, a pool would first commit its metadata. The PATH of cron lacks /sbin.
    String program = Files.isExecutable(Path.of("/sbin/dmsetup")) ? "/sbin/dmsetup" : "dmsetup";
    try (InputStream output =
        new ProcessBuilder(program, "status", "--noflush", "--", mapping)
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
