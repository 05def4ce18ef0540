package io.etcdprobe.lab.bench.forecast;

import com.fasterxml.jackson.databind.JsonNode;
import io.etcdprobe.core.common.stat.PoissonRate;
import io.etcdprobe.lab.bench.figures.Benchmark;
import io.etcdprobe.lab.bench.figures.Output;
import io.etcdprobe.lab.cluster.Shell;
import io.etcdprobe.lab.report.Table;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Help.Visibility;
import picocli.CommandLine.Option;

/**
 * Checks the forecasts of the {@code disk} command, which predicts how often heartbeats will be
 * late and how often the leadership will be lost. For each {@link ForecastSetting}, a real cluster
 * runs on the same kind of disk, and these events are counted.
 *
 * <p>The real count should be within the forecast's confidence interval in nine of ten cases. If at
 * least ten events were counted, the forecast should also be between half and twice the count.
 */
@Command(
    name = "forecast",
    description = "Compares disk's forecasts with what real clusters count.")
public final class Forecasts extends Benchmark {

  private static final double DAY_SECONDS = 86_400;
  private static final int MANY = 10;

  private final Table table =
      new Table(
          "a day, forecast and counted",
          "setting",
          "what",
          "forecast",
          "low",
          "high",
          "basis",
          "counted",
          "a day",
          "inside",
          "forecast / counted");
  private int cases;
  private int inside;

  @Option(
      names = "--settings",
      split = ",",
      showDefaultValue = Visibility.NEVER,
      description = "names of the settings to run (default: all)")
  List<String> names = List.of();

  @Option(names = "--seconds", description = "how long each cluster runs")
  int seconds = 600;

  @Option(names = "--probe-seconds", description = "how long disk runs")
  int probeSeconds = 120;

  @Option(names = "--seed", description = "seed of the random stalls")
  int seed = 1;

  @Option(names = "--etcd", description = "the etcd command")
  Path etcd = Path.of("etcd");

  @Option(names = "--probe", description = "the etcd-probe command to measure")
  String probe = PROBE;

  @Override
  protected void run(Path directory) throws Exception {
    requireAtLeast(30, "--seconds");
    requireAtLeast(10, "--probe-seconds");
    requireAtLeast(0, "--seed");
    List<ForecastSetting> settings = chosen();
    String version = Shell.run(etcd.toString(), "--version").lines().findFirst().orElse("");
    Output out = output(version);
    for (ForecastSetting setting : settings) {
      out.progress(setting.name() + ": " + setting.stalls());
      Trial.Result result =
          new Trial(setting, directory, etcd, probe, 1000L * seed).run(probeSeconds, seconds);
      JsonNode forecast = result.forecast();
      out.progress(setting.name() + ": " + result.load() + "; " + forecast);
      add(setting, "late heartbeats", forecast, "late_heartbeats_per_day", result.late(), result);
      add(
          setting,
          "lost leaderships",
          forecast,
          "leadership_losses_per_day",
          result.losses(),
          result);
    }
    out.table(table);
    out.note(inside + " of " + cases + " inside their interval");
    out.end();
  }

  private List<ForecastSetting> chosen() {
    if (names.isEmpty()) {
      return ForecastSetting.ALL;
    }
    return names.stream()
        .map(name ->
            ForecastSetting.ALL.stream()
                .filter(setting -> setting.name().equals(name))
                .findFirst()
                .orElseThrow(() -> invalid("unknown setting " + name)))
        .toList();
  }

  private void add(
      ForecastSetting setting,
      String what,
      JsonNode forecast,
      String key,
      long counted,
      Trial.Result result) {
    JsonNode expected = forecast.path(key);
    double point = expected.path("point").asDouble(Double.NaN);
    double low = expected.path("ci95").path(0).asDouble(Double.NaN);
    double high = expected.path("ci95").path(1).asDouble(Double.POSITIVE_INFINITY);
    double perDay = counted * DAY_SECONDS / result.seconds();
    // The trial may have counted no events. That only shows, with 95% confidence, that the expected
    // count is below three. So accept any forecast whose lower bound is at most three events per
    // trial duration.
    boolean possible =
        counted == 0
            ? low <= PoissonRate.upperLimit(0, 0.95) * DAY_SECONDS / result.seconds()
            : low <= perDay && perDay <= high;
    cases++;
    inside += possible ? 1 : 0;
    table.row(
        setting.name(),
        what,
        expected.path("point").isNull() ? Double.NaN : point,
        low,
        high,
        what.startsWith("late") ? "-" : forecast.path("basis").asText(),
        counted,
        perDay,
        possible ? "yes" : "no",
        counted < MANY || expected.path("point").isNull() ? Double.NaN : point / perDay);
  }
}
