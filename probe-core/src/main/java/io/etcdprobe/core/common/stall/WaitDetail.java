package io.etcdprobe.core.common.stall;

/**
 * Says where the reason for a wait is, and how to remove it.
 *
 * @param place the cgroup file that sets a limit or freezes the process, the mount point of a
 *     frozen file system, the name of a slow device, or the ID of a stopped process
 * @param limit the limit with its unit, such as {@code 10 writes/s}; empty if there is none
 * @param reset the text that removes the limit when it is written to the cgroup file; otherwise
 *     empty
 * @param backlog whether a slow device had more requests in flight than one process's syncs cause
 */
public record WaitDetail(String place, String limit, String reset, boolean backlog) {
  /** Creates a detail that is not about a device. */
  public WaitDetail(String place, String limit, String reset) {
    this(place, limit, reset, false);
  }

  /** Returns a detail that has no limit. */
  public static WaitDetail at(String place) {
    return new WaitDetail(place, "", "");
  }
}
