import io.etcdprobe.core.common.timing.ElectionTiming;
import io.etcdprobe.core.disk.DiskObserver;
import io.etcdprobe.core.disk.DiskReport;
import io.etcdprobe.fsync.ProbeException;
import io.etcdprobe.fsync.disk.DiskOptions;
import io.etcdprobe.fsync.disk.DiskRun;

/** Tests a disk with etcd's write pattern. Arguments: [DIRECTORY [SECONDS]] */
void main(String[] args) throws ProbeException {
  Path directory = Path.of(args.length > 0 ? args[0] : ".");
  Duration duration = Duration.ofSeconds(args.length > 1 ? Long.parseLong(args[1]) : 60);
  Duration warmup = Duration.ofSeconds(1);
  DiskOptions options = DiskOptions.paced(directory, duration, warmup, ElectionTiming.DEFAULT);

  // Closing the run removes its files.
  try (DiskRun run = DiskRun.open(options, "example")) {
    DiskReport report = run.measure(DiskObserver.NONE);
    IO.println(report.verdict().status());
    report.verdict().reasons().forEach(each -> IO.println(each.status() + " " + each.text()));
  }
}
