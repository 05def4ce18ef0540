package io.etcdprobe.examples.lab.cluster;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/** Polls every member's raft state continuously, to record the leaders. */
public final class LeaderRecorder implements AutoCloseable {

  private static final Duration PATIENCE = Duration.ofSeconds(1);

  private final long everyNanos;
  private final LeaderHistory history;
  private final Gateway gateway;
  private final List<Thread> threads = new ArrayList<>();

  /**
   * Polls 10 times a second.
   *
   * @param credentials null without TLS
   */
  public LeaderRecorder(List<Member> members, @Nullable LabCertificates credentials) {
    this(members, credentials, Duration.ofMillis(100));
  }

  /** Polls at the given interval. */
  public LeaderRecorder(
      List<Member> members, @Nullable LabCertificates credentials, Duration interval) {
    everyNanos = interval.toNanos();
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
        long next = System.nanoTime() + everyNanos;
        try {
          String vars = gateway.get(member.addresses().pages(), "/debug/vars", PATIENCE);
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
