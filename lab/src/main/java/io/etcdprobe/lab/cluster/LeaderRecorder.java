package io.etcdprobe.lab.cluster;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/** Polls the Raft state of every member continuously and records the leader changes. */
public final class LeaderRecorder implements AutoCloseable {

  private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(1);

  private final long intervalNanos;
  private final LeaderHistory history;
  private final Gateway gateway;
  private final List<Thread> threads = new ArrayList<>();

  /**
   * Starts polling every member 10 times per second.
   *
   * @param credentials the client certificates, or null if the cluster does not use TLS
   */
  public LeaderRecorder(List<Member> members, @Nullable LabCertificates credentials) {
    this(members, credentials, Duration.ofMillis(100));
  }

  /** Starts polling every member at the given interval. */
  public LeaderRecorder(
      List<Member> members, @Nullable LabCertificates credentials, Duration interval) {
    intervalNanos = interval.toNanos();
    gateway = new Gateway(credentials);
    history = new LeaderHistory(members.size());
    for (Member member : members) {
      threads.add(
          Thread.ofPlatform()
              .daemon()
              .name("leader-recorder-" + member.name())
              .start(() -> poll(member)));
    }
  }

  private void poll(Member member) {
    try {
      while (!Thread.currentThread().isInterrupted()) {
        long next = System.nanoTime() + intervalNanos;
        try {
          String vars = gateway.get(member.addresses().pages(), "/debug/vars", REQUEST_TIMEOUT);
          history.accept(member.name(), System.nanoTime(), RaftStatus.parse(vars));
        } catch (IOException | IllegalArgumentException down) {
          history.silent(member.name());
        }
        LockSupport.parkNanos(next - System.nanoTime());
      }
    } catch (InterruptedException ended) {
      Thread.currentThread().interrupt();
    }
  }

  public LeaderHistory history() {
    return history;
  }

  @Override
  public void close() {
    threads.forEach(Thread::interrupt);
    gateway.close();
  }
}
