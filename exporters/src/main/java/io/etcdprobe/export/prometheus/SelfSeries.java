package io.etcdprobe.export.prometheus;

import io.etcdprobe.core.watch.sidecar.SelfReading;

/** Converts etcd-probe's resource usage into series. */
record SelfSeries(MetricFamilies families) {

  void put(SelfReading self, String version, String revision) {
    self(self);
    families.put(MetricCatalog.BUILD_INFO, 1, LabelText.of(version), LabelText.of(revision));
  }

  private void self(SelfReading self) {
    families.putSeconds(MetricCatalog.SELF_LONGEST_DELAY, self.longestDelayNanos());
    families.putSeconds(MetricCatalog.SELF_GC_SECONDS, self.gcNanos());
    families.put(MetricCatalog.SELF_GC_COLLECTIONS, self.gcCount());
    families.put(MetricCatalog.SELF_DROPPED_EVENTS, self.droppedEvents());
    families.put(MetricCatalog.SELF_HISTORY_FAILING, self.historyProblem() == null ? 0 : 1);
    families.put(MetricCatalog.SELF_AFTER_CRASH, self.afterCrash() ? 1 : 0);
    families.put(MetricCatalog.SELF_ANONYMOUS_MEMORY, self.anonymousBytes());
    families.put(MetricCatalog.SELF_THREADS, self.threads());
    families.putSeconds(MetricCatalog.PROCESS_CPU, self.cpuNanos());
    families.put(MetricCatalog.PROCESS_RESIDENT, self.residentBytes());
    families.put(MetricCatalog.PROCESS_DESCRIPTORS, self.openDescriptors());
    Double start = self.startSeconds();
    families.put(MetricCatalog.PROCESS_START, start == null ? Double.NaN : start);
  }
}
