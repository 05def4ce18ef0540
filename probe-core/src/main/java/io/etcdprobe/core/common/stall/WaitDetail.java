package io.etcdprobe.core.common.stall;

import com.fasterxml.jackson.annotation.JsonIgnore;
import io.etcdprobe.core.common.storage.LayerFault;
import io.etcdprobe.core.common.text.Argument;
import io.etcdprobe.core.common.text.Argument.Trusted;
import io.etcdprobe.core.common.text.Argument.Untrusted;
import org.jspecify.annotations.Nullable;

/**
 * Says where the reason for a wait is, and how to remove it.
 *
 * @param place the cgroup file that sets a limit or freezes the process, the mount point of a
 *     frozen file system, the name of a slow device, or the ID of a stopped process
 * @param limit the limit with its unit, such as {@code 10 writes/s}; empty if there is none
 * @param reset the text that removes the limit when it is written to the cgroup file; otherwise
 *     empty
 * @param backlog whether a slow device had more requests in flight than one process's syncs cause
 * @param owner what sets the limit; null if nothing does
 * @param layer what is wrong with a storage layer; null for other reasons
 * @param measured whether this process read it from the kernel or a supervisor. JSON cannot claim
 *     that
 */
public record WaitDetail(
    String place,
    String limit,
    String reset,
    boolean backlog,
    @Nullable LimitOwner owner,
    @Nullable LayerFault layer,
    @JsonIgnore boolean measured) {
  /** Creates a measured detail that is not about a device. */
  public WaitDetail(String place, String limit, String reset) {
    this(place, limit, reset, false, null, null, true);
  }

  /** Returns a copy with the owner of the limit. */
  public WaitDetail with(@Nullable LimitOwner found) {
    return new WaitDetail(place, limit, reset, backlog, found, layer, measured);
  }

  /** Returns a part of this detail or of its owner, for use in a command. */
  public Argument argument(String part) {
    return measured ? new Trusted(part) : new Untrusted(part, "another process measured this");
  }

  /** Returns whether another detail is about the same setting, whatever its value and origin. */
  public boolean isAt(@Nullable WaitDetail other) {
    return other != null && place.equals(other.place) && reset.equals(other.reset);
  }

  /** Returns whether this is a limit that covers other processes too. */
  public boolean shared() {
    return owner != null && owner.kind() == LimitOwner.Kind.SHARED;
  }

  /** Returns a detail that has no limit. */
  public static WaitDetail at(String place) {
    return new WaitDetail(place, "", "");
  }

  /** Returns a detail about a storage layer. */
  public static WaitDetail of(LayerFault fault) {
    return new WaitDetail(fault.layer(), "", "", false, null, fault, true);
  }
}
