package io.etcdprobe.lab.cluster;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * Holds the state of all network links between members. A delay or loss that is set for a member
 * applies to all links of that member.
 */
public final class Links {

  private final Lock lock = new ReentrantLock();
  private final Condition changed = lock.newCondition();
  private final Map<String, Link> byMember = new HashMap<>();

  public void set(String member, Link link) {
    lock.lock();
    try {
      byMember.put(member, link);
      changed.signalAll();
    } finally {
      lock.unlock();
    }
  }

  /** Returns whether all links are free of injected faults. */
  public boolean clean() {
    lock.lock();
    try {
      return byMember.values().stream().allMatch(Link.CLEAN::equals);
    } finally {
      lock.unlock();
    }
  }

  /**
   * Returns the link that carries messages from one member to another.
   *
   * @param from the sending member, or null if it is unknown
   */
  public Link between(@Nullable String from, String to) {
    lock.lock();
    try {
      return link(from, to);
    } finally {
      lock.unlock();
    }
  }

  private Link link(@Nullable String from, String to) {
    Link far = byMember.getOrDefault(to, Link.CLEAN);
    return from == null ? far : far.and(byMember.getOrDefault(from, Link.CLEAN));
  }

  /** Waits until the link between the two members is no longer blocked. */
  public void awaitOpen(@Nullable String from, String to) throws InterruptedException {
    lock.lock();
    try {
      while (link(from, to).held()) {
        changed.await();
      }
    } finally {
      lock.unlock();
    }
  }
}
