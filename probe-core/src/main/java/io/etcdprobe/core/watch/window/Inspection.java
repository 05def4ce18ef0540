package io.etcdprobe.core.watch.window;

import io.etcdprobe.core.canstop.StopHold;
import io.etcdprobe.core.watch.member.PeerCertificate;
import io.etcdprobe.core.watch.member.ReadResult;
import io.etcdprobe.core.watch.member.V2Store;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Readings that only matter before a member is stopped, and that are taken rarely or on demand. The
 * maps are by member ID. A reading that was not taken yet is absent.
 *
 * @param certificates of the members whose peer URL is https
 * @param v2Stores what the v2 API of each watched member shows
 * @param hashing whether hashes of the members' data are being computed
 * @param hold the latest on-demand read of the hold; null if there is no recent one
 */
public record Inspection(
    Map<String, ReadResult<PeerCertificate>> certificates,
    Map<String, ReadResult<V2Store>> v2Stores,
    boolean hashing,
    @Nullable ReadResult<Optional<StopHold>> hold) {

  /** No readings. */
  public static final Inspection NONE = new Inspection(Map.of(), Map.of(), false, null);

  /** Copies the maps. */
  public Inspection {
    certificates = Map.copyOf(certificates);
    v2Stores = Map.copyOf(v2Stores);
  }
}
