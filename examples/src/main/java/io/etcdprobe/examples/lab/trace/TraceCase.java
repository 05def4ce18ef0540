package io.etcdprobe.examples.lab.trace;

import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.watch.window.WatchReadings;
import io.etcdprobe.examples.lab.cluster.LeaderChange;
import io.etcdprobe.examples.lab.scenario.ExpectedFinding;
import io.etcdprobe.examples.lab.scenario.Scenario;
import io.etcdprobe.examples.lab.scenario.ScenarioTimeline;
import io.etcdprobe.examples.lab.score.Expectation;
import io.etcdprobe.examples.lab.score.PlayResult;
import io.etcdprobe.watch.trace.TraceReader;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import org.tukaani.xz.LZMA2Options;
import org.tukaani.xz.XZOutputStream;

public final class TraceCase {
  public static void save(Path trace, Scenario scenario, PlayResult run, Path directory)
      throws IOException {
    long zero = 0;
    String version = "";
    try (TraceReader reader = TraceReader.open(trace)) {
      for (WatchReadings readings = reader.next();
          readings != null && version.isEmpty();
          readings = reader.next()) {
        zero = zero == 0 ? readings.window().nowNanos() : zero;
        version = readings.window().members().getFirst().version();
      }
    }
    String stem = scenario.name() + "." + version + ".";
    int number = 1;
    while (Files.exists(directory.resolve(stem + number + ".txt"))) {
      number++;
    }
    try (OutputStream out =
        new XZOutputStream(
            Files.newOutputStream(directory.resolve(stem + number + ".trace.xz")),
            new LZMA2Options())) {
      Files.copy(trace, out);
    }
    StringBuilder text = new StringBuilder("# " + scenario.description() + "\n");
    run.notes().forEach(note -> text.append("# " + note + "\n"));
    run.faults().stream()
        .filter(f -> !f.note().isEmpty())
        .forEach(f -> text.append("# fault failed: " + f.note() + "\n"));
    double begin = (run.begunNanos() - zero) / 1e9;
    text.append("scored %.1f %.1f\n".formatted(begin, begin + scenario.seconds()));
    ScenarioTimeline timeline = new ScenarioTimeline(run.begunNanos(), run.faults(), run.roles());
    for (ExpectedFinding truth : scenario.truth()) {
      Expectation e = timeline.expectation(truth);
      text.append(
          "%s %.1f %.1f %s %s %s\n"
              .formatted(
                  e.required() ? "must" : "may",
                  (e.fromNanos() - zero) / 1e9,
                  (e.toNanos() - zero) / 1e9,
                  e.member() == null ? "*" : e.member(),
                  e.severity().key(),
                  e.causes().stream().map(Cause::key).collect(Collectors.joining(","))));
    }
    for (LeaderChange change : run.changes()) {
      if (change.atNanos() - run.begunNanos() >= 0)
        text.append("election %.1f %s\n".formatted((change.atNanos() - zero) / 1e9, change.to()));
    }
    Files.writeString(directory.resolve(stem + number + ".txt"), text);
  }
}
