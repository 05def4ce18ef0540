package io.etcdprobe.core.watch.window;

import io.etcdprobe.core.availability.StopHold;
import io.etcdprobe.core.member.PeerCertificate;
import io.etcdprobe.core.member.ReadResult;
import io.etcdprobe.core.member.V2Store;
import io.etcdprobe.core.member.VersionedOptions;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Data for the checks that run before a member is stopped. It is needed only then, so it is read
 * rarely or on demand. The maps are keyed by member ID. They have no entry for a member that was
 * not read yet.
 *
 * @param certificates the peer certificates of the members whose peer URL uses https
 * @param v2Stores the state of each watched member's v2 store
 * @param options each member's options that not all etcd versions have, read only on demand
 * @param hashing whether hashes of the members' data are being computed
 * @param hold the result of reading the key that {@code can-stop --hold} sets. This key is read
 *     only on demand. The value is null if it was not read recently
 */
public record Inspection(
    Map<String, ReadResult<PeerCertificate>> certificates,
    Map<String, ReadResult<V2Store>> v2Stores,
    Map<String, ReadResult<VersionedOptions>> options,
    boolean hashing,
    @Nullable ReadResult<Optional<StopHold>> hold) {

  /** An inspection in which nothing was read yet. */
  public static final Inspection NONE = new Inspection(Map.of(), Map.of(), Map.of(), false, null);

  public Inspection {
    certificates = Map.copyOf(certificates);
    v2Stores = Map.copyOf(v2Stores);
    options = Map.copyOf(options);
  }
}
