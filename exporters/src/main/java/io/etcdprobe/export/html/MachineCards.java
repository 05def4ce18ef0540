package io.etcdprobe.export.html;

import io.etcdprobe.core.common.latency.LatencyText;
import io.etcdprobe.core.disk.TargetWarning;
import io.etcdprobe.core.watch.sidecar.DiskProbeReport;
import io.etcdprobe.core.watch.sidecar.HostReading;
import io.etcdprobe.core.watch.sidecar.ProbeState;
import io.etcdprobe.core.watch.sidecar.SelfReading;
import io.etcdprobe.core.watch.sidecar.SidecarReport;
import io.etcdprobe.export.text.Quantity;
import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** The member's machine, and etcd-probe's resource usage. */
final class MachineCards {

  private final Html html;
  private final Instant now;
  private final FactList facts;

  MachineCards(Html html, Instant now) {
    this.html = html;
    this.now = now;
    facts = new FactList(html, "h2");
  }

  void render(SidecarReport report) {
    html.add("<div class='pair'>");
    if (report.host() != null) {
      host(report.host());
    }
    self(report);
    html.add("</div>\n");
  }

  private void host(HostReading host) {
    facts.begin("machine", "Machine");
    volume(host);
    if (host.volume().freeInodes() != null) {
      facts.add("Free inodes", grouped(host.volume().freeInodes()));
    }
    facts.add("Processors", Integer.toString(host.cpus()));
    time("Some task waited for a processor", host.pressure().cpuNanos());
    time("Some task waited for I/O", host.pressure().ioNanos());
    time("Some task waited for memory", host.pressure().memoryNanos());
    time("Taken by the hypervisor", host.stealNanos());
    HostReading.Device device = host.device();
    if (device != null) {
      html.add("<div><dt>Device <bdi>{}</bdi></dt>", device.name());
      html.add("<dd>{}</dd></div>", device(device));
    }
    facts.end("Times and counts since the machine started.");
  }

  private void volume(HostReading host) {
    html.add(
        "<div><dt>Volume</dt><dd>{} free of {}",
        Quantity.bytes(host.volume().freeBytes()),
        Quantity.bytes(host.volume().sizeBytes()));
    if (host.volume().readOnly()) {
      html.add(" <span class='badge critical'>read-only</span>");
    }
    if (host.volume().sizeBytes() > 0) {
      double used = 1 - (double) host.volume().freeBytes() / host.volume().sizeBytes();
      RatioBar.render(html, used, "share of the volume in use");
    }
    for (TargetWarning warning : host.volume().warnings()) {
      html.add("<p><bdi>{}</bdi></p>", warning.text());
    }
    html.add("</dd></div>");
  }

  private static String device(HostReading.Device device) {
    StringBuilder text = new StringBuilder();
    text.append(grouped(device.writes()))
        .append(" writes, ")
        .append(Quantity.bytes(device.writtenBytes()));
    if (device.writes() > 0) {
      text.append(", ").append(mean(device.writeNanos(), device.writes())).append(" each");
    }
    if (device.flushes() != null) {
      text.append("; ").append(grouped(device.flushes())).append(" flushes");
      if (device.flushNanos() != null && device.flushes() > 0) {
        text.append(", ").append(mean(device.flushNanos(), device.flushes())).append(" each");
      }
    }
    return text.toString();
  }

  /** Groups digits by thousands: {@code 12,400,000}. */
  static String grouped(long number) {
    return String.format(Locale.ROOT, "%,d", number);
  }

  private static String mean(long nanos, long count) {
    return LatencyText.of((double) nanos / count);
  }

  private void self(SidecarReport report) {
    SelfReading self = report.self();
    facts.begin("self", "etcd-probe itself");
    Double start = self.startSeconds();
    double up = start == null ? Double.NaN : now.toEpochMilli() / 1e3 - start;
    if (up > 0) {
      facts.add("Running for", Quantity.span(Duration.ofSeconds((long) up)));
      facts.add("Processor", Quantity.percent(self.cpuNanos() / 1e9 / up) + " of one, on average");
    }
    facts.add(
        "Memory",
        Quantity.bytes(self.anonymousBytes())
            + " of its own, "
            + Quantity.bytes(self.residentBytes())
            + " with files");
    facts.add("Threads", Integer.toString(self.threads()));
    facts.add("Open descriptors", Integer.toString(self.openDescriptors()));
    facts.add(
        "Garbage collections",
        self.gcCount() + ", " + LatencyText.of(self.gcNanos()) + " together");
    facts.add("Woke late by", LatencyText.of(self.longestDelayNanos()) + " at most in 15 s");
    facts.add("Events lost", Long.toString(self.droppedEvents()));
    if (report.probe().state() != ProbeState.OFF) {
      DiskProbeReport probe = report.probe();
      facts.add(
          "Written to the disk", Quantity.bytes(probe.bytesPerDay()) + " a day at the full rate");
      facts.add(
          "Samples",
          grouped(probe.samples())
              + ", "
              + grouped(probe.failures())
              + " failed, "
              + grouped(probe.skipped())
              + " left out");
    }
    facts.end(null);
  }

  private void time(String name, @Nullable Long nanos) {
    if (nanos != null) {
      facts.add(name, Quantity.span(Duration.ofNanos(nanos)));
    }
  }
}
