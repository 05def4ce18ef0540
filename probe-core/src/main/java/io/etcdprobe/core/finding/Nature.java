package io.etcdprobe.core.finding;

/**
 * What a {@link Cause} does to etcd. The blame knows causes only by this (decision 0105).
 *
 * <p>A symptom says that etcd suffered, and not why. A fault can explain that. A risk needs work,
 * but harms nobody yet.
 */
public enum Nature {
  /** A symptom: the cluster cannot write. */
  OUTAGE,
  /** A symptom: the member is late. */
  SLOWNESS,
  /** A symptom: the member responds, but Raft is late through it. */
  LAG,
  /** A symptom: requests through the member queue up or fail, which any member can cause. */
  BACKLOG,
  /** A symptom: the member runs, but serves no clients. */
  UNREADY,
  /** A symptom: new connections to the member fail, although it works. */
  NO_CONTACT,
  /** A fault: etcd waits for its storage. */
  DISK,
  /** A fault: etcd does not get to run. */
  CPU,
  /** A fault: packets are late or lost. */
  LINK,
  /** A fault: no packets pass. */
  CUT,
  /** A fault: etcd is busy with work that someone asked for. */
  ACTIVITY,
  /** A fault: etcd's usual work takes long, as it also does on a slow disk or CPU. */
  LOAD,
  /** A fault: the process has ended, or does not start. */
  EXIT,
  /** A fault: the member runs, but its setup keeps connections from working. */
  BARRIER,
  /** A risk that becomes a fault when etcd refuses writes: the database is filling up. */
  SPACE,
  /** A risk: a link is down that only a later leader will need. */
  SPARE_LINK,
  /** A risk. */
  RISK;

  /** Returns the nature of a cause. It is not a method of that, so that it is not in the API. */
  public static Nature of(Cause cause) {
    return cause.nature();
  }

  /** Returns the nature of a cause that a rule found. A full volume is a risk until etcd exits. */
  public static Nature whileRunning(Cause cause) {
    return cause == Cause.DISK_FULL ? RISK : cause.nature();
  }

  /** Returns whether a cause delays only a few requests, as any short stall does too. */
  public static boolean delaysFew(Cause cause) {
    return cause == Cause.NETWORK_LOSS;
  }

  /** Returns whether it only says that etcd suffered. */
  public boolean symptom() {
    return switch (this) {
      case OUTAGE, SLOWNESS, LAG, BACKLOG, UNREADY, NO_CONTACT -> true;
      case DISK, CPU, LINK, CUT, ACTIVITY, LOAD, EXIT, BARRIER, SPACE, SPARE_LINK, RISK -> false;
    };
  }

  /** Returns whether the member runs, but is slow or cut off. */
  public boolean delays() {
    return switch (this) {
      case SLOWNESS, LAG, BACKLOG, DISK, CPU, LINK, CUT, ACTIVITY, LOAD -> true;
      case OUTAGE, UNREADY, NO_CONTACT, EXIT, BARRIER, SPACE, SPARE_LINK, RISK -> false;
    };
  }

  /** Returns whether it is on the path to the member. */
  public boolean ofPath() {
    return this == LINK || this == CUT || this == NO_CONTACT;
  }

  /**
   * Returns whether it can go on unseen. For example, a disk becomes so slow that etcd no longer
   * serves the metrics that show it. The end of a cut, an exit or an alarm is seen directly.
   */
  public boolean mayHide() {
    return delays() && this != CUT;
  }
}
