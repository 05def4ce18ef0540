package io.etcdprobe.core.watch.window;

import io.etcdprobe.core.canstop.StopHold;
import io.etcdprobe.core.watch.member.PeerCertificate;
import io.etcdprobe.core.watch.member.ReadResult;
import io.etcdprobe.core.watch.member.V2Store;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Readings that matter only before a member is stopped, and that are taken rarely or on demand. The
 * maps are keyed by member ID. A reading that was not taken yet is absent.
 *
 * @param certificates the peer certificates of the members whose peer URL uses https
 * @param v2Stores the state of each watched member's v2 store
 * @param hashing whether hashes of the members' data are being computed
 * @param hold the latest on-demand read of the hold key; null if there is no recent one
 */
public record Inspection(
    Map<String, ReadResult<PeerCertificate>> certificates,
    Map<String, ReadResult<V2Store>> v2Stores,
    boolean hashing,
    @Nullable ReadResult<Optional<StopHold>> hold) {

  /** An inspection without any readings. */
  public static final Inspection NONE = new Inspection(Map.of(), Map.of(), false, null);

  public Inspection {
    certificates = Map.copyOf(certificates);
    v2Stores = Map.copyOf(v2Stores);
  }
}
