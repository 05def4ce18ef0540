package io.etcdprobe.core.preflight;

import io.etcdprobe.core.common.json.Keyed;
import io.etcdprobe.core.common.json.MaybeUnknown;

/**
 * The largest IP packet that passes unfragmented in one direction.
 *
 * @param interfaceBytes MTU of the sender's interface; null if it is unknown
 * @param pathBytes the largest packet that arrived, IP header included; null if none did
 * @param kind how larger ones fail
 */
public record PathMtu(@MaybeUnknown int interfaceBytes, @MaybeUnknown int pathBytes, Kind kind) {

  /** The fate of packets of the interface's MTU. */
  public enum Kind implements Keyed {
    /** They arrive. */
    WHOLE,
    /** The kernel refuses them because of a router's ICMP message or of its routes. */
    REPORTED,
    /** They are lost without an ICMP message. */
    SILENT,
    /** Small ones do not arrive either, so nothing is known. */
    UNKNOWN
  }

  /** Nothing is known of the path. */
  public static PathMtu unknown(int interfaceBytes) {
    return new PathMtu(interfaceBytes, 0, Kind.UNKNOWN);
  }
}
