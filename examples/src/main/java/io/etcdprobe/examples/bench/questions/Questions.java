package io.etcdprobe.examples.bench.questions;

import com.sun.management.OperatingSystemMXBean;
import com.sun.management.ThreadMXBean;
import io.etcdprobe.core.watch.member.ReadResult;
import io.etcdprobe.examples.bench.figures.Arguments;
import io.etcdprobe.examples.bench.figures.Host;
import io.etcdprobe.examples.bench.figures.Output;
import io.etcdprobe.examples.process.Cleanup;
import io.etcdprobe.examples.report.Table;
import io.etcdprobe.testing.EtcdBuild;
import io.etcdprobe.testing.EtcdMember;
import io.etcdprobe.watch.client.access.Access;
import io.etcdprobe.watch.live.loop.MemberSource;
import io.etcdprobe.watch.live.loop.MemberSources;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.logging.LogManager;

/**
 * Measures the client's cost of each request to a real member, after the code is compiled:
 * processor time of this process with all its threads, and bytes allocated.
 */
final class Questions {

  private static final String KEY = "etcd-probe/canary";

  private static final OperatingSystemMXBean SYSTEM =
      ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
  private static final ThreadMXBean THREADS =
      ManagementFactory.getPlatformMXBean(ThreadMXBean.class);

  private Questions() {}

  /** See {@code examples/bench/README.md}. */
  public static void main(String[] arguments) throws Exception {
    LogManager.getLogManager().reset();
    try {
      run(new Arguments(arguments, Set.of("count"), Set.of("json")));
    } catch (IllegalArgumentException usage) {
      System.err.println("bench: " + usage.getMessage());
      System.exit(2);
    }
  }

  private static void run(Arguments given) throws Exception {
    int count = given.number("count", 600, 1);
    Output out =
        new Output(
            given.flag("json"), Host.describe(given.directory()) + ", " + EtcdBuild.onPath());
    try (Cleanup cleanup = new Cleanup("bench")) {
      Path directory = cleanup.directoryIn(given.directory());
      EtcdMember asked = cleanup.own(EtcdMember.prepare(EtcdBuild.onPath(), directory));
      asked.start();
      try (MemberSources sources = new MemberSources(Access.PLAIN, Duration.ofSeconds(5));
          MemberSource member = sources.source(asked.endpoint())) {
        out.table(table(member, count));
      }
    }
    out.end();
  }

  private static Table table(MemberSource member, int count) throws Exception {
    Table table = new Table("one question, of " + count, "source", "processor ms", "allocated B");
    for (Map.Entry<String, Callable<ReadResult<?>>> source : sources(member).entrySet()) {
      ask(source.getValue(), count);
      long cpu = SYSTEM.getProcessCpuTime();
      long bytes = THREADS.getTotalThreadAllocatedBytes();
      ask(source.getValue(), count);
      table.row(
          source.getKey(),
          (SYSTEM.getProcessCpuTime() - cpu) / 1e6 / count,
          (THREADS.getTotalThreadAllocatedBytes() - bytes) / count);
    }
    return table;
  }

  private static Map<String, Callable<ReadResult<?>>> sources(MemberSource member) {
    Map<String, Callable<ReadResult<?>>> sources = new LinkedHashMap<>();
    sources.put("/metrics", member::metrics);
    sources.put("/debug/vars", member::raft);
    sources.put("/health", member::health);
    sources.put("status", member::status);
    sources.put("alarms", member::alarms);
    sources.put("member list", member::members);
    sources.put("put", () -> member.emptyWrite(KEY));
    sources.put("linearizable read", () -> member.linearizableRead(KEY));
    sources.put("serializable read", () -> member.serializableRead(KEY));
    return sources;
  }

  private static void ask(Callable<ReadResult<?>> source, int count) throws Exception {
    for (int i = 0; i < count; i++) {
      ReadResult<?> outcome = source.call();
      if (outcome.error() != null) {
        throw new IOException(outcome.error().text());
      }
    }
  }
}
