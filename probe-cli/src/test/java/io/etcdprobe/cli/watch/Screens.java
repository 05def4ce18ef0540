package io.etcdprobe.cli.watch;

import io.etcdprobe.export.text.Style;
import io.etcdprobe.export.text.screen.Viewport;
import io.etcdprobe.export.text.watch.WatchHistory;
import io.etcdprobe.export.text.watch.WatchText;
import io.etcdprobe.fsync.ProbeException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;

/** Draws the live screen for each step of a trace, as a terminal of 80 by 24 shows it. */
public final class Screens {

  private Screens() {}

  /** Returns the screens of {@code watch}, by the time since the start of the trace. */
  public static NavigableMap<Duration, String> ofWatch(Path trace)
      throws InterruptedException, ProbeException {
    return of(new TraceReplay(trace.toString(), () -> Files.newInputStream(trace)), _ -> "", 24);
  }

  /** Returns the screens of {@code demo}, by the time since the start of its trace. */
  public static NavigableMap<Duration, String> ofDemo()
      throws InterruptedException, ProbeException {
    return ofDemo(24);
  }

  static NavigableMap<Duration, String> ofDemo(int rows)
      throws InterruptedException, ProbeException {
    return of(DemoStory.TRACE, time -> DemoStory.at(time).caption(), rows)
        .tailMap(DemoStory.START, true);
  }

  private static NavigableMap<Duration, String> of(
      TraceReplay trace, Function<Duration, String> caption, int rows)
      throws InterruptedException, ProbeException {
    Style style = new Style(false, true, 80);
    NavigableMap<Duration, String> screens = new TreeMap<>();
    AtomicReference<WatchHistory> history = new AtomicReference<>(WatchHistory.EMPTY);
    trace.run(
        TraceReplay.AT_ONCE,
        step -> {
          Duration time = Duration.ofNanos(step.elapsedNanos());
          WatchHistory now = history.updateAndGet(before -> before.with(step.report()));
          var frame =
              WatchText.view(step.report(), now, caption.apply(time), ZoneOffset.UTC).frame(style);
          screens.put(
              time,
              String.join("\n", new Viewport(ZoneOffset.UTC).lines(frame, "", style, rows)) + "\n");
        },
        new CountDownLatch(1));
    return screens;
  }
}
