package io.etcdprobe.export.prometheus;

import io.etcdprobe.testing.Generated;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Locale;
import org.junit.jupiter.api.Test;

class MetricCatalogTest {

  @Test
  void documentationListsEveryMetric() throws IOException {
    StringBuilder table =
        new StringBuilder("| name | type | labels | meaning |\n|---|---|---|---|\n");
    for (MetricCatalog metric : MetricCatalog.values()) {
      table.append(
          "| `%s` | %s | %s | %s |\n"
              .formatted(
                  metric.metric(),
                  metric.type().name().toLowerCase(Locale.ROOT),
                  String.join(", ", metric.labels()),
                  metric.help()));
    }

    Generated.assertPart(
        Path.of("../docs/reference/metrics.md"),
        "metrics, made by MetricCatalogTest",
        table.toString());
  }
}
