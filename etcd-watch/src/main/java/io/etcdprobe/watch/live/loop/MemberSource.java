package io.etcdprobe.watch.live.loop;

import io.etcdprobe.core.availability.StopHold;
import io.etcdprobe.core.look.CertificateFault;
import io.etcdprobe.core.member.Alarm;
import io.etcdprobe.core.member.ApiServerKeys;
import io.etcdprobe.core.member.Certificate;
import io.etcdprobe.core.member.CertificateChain;
import io.etcdprobe.core.member.DataHash;
import io.etcdprobe.core.member.FlagsReading;
import io.etcdprobe.core.member.HealthReading;
import io.etcdprobe.core.member.MemberInfo;
import io.etcdprobe.core.member.MetricsReading;
import io.etcdprobe.core.member.RaftReading;
import io.etcdprobe.core.member.ReadResult;
import io.etcdprobe.core.member.StatusReading;
import io.etcdprobe.core.member.V2Store;
import io.etcdprobe.core.member.VersionedOptions;
import io.etcdprobe.watch.client.grpc.LateResponse;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Sends all kinds of requests to one member. Each call blocks until it has a result or times out.
 * Calls from different threads do not wait for each other.
 */
public interface MemberSource extends AutoCloseable {

  /** Requests the member's status (Maintenance.Status). */
  ReadResult<StatusReading> status();

  /** Reads the member's metrics from {@code /metrics}. */
  ReadResult<MetricsReading> metrics() throws InterruptedException;

  /** Reads the member's Raft state from {@code /debug/vars}. */
  ReadResult<RaftReading> raft() throws InterruptedException;

  /** Reads the member's health from {@code /health}. */
  ReadResult<HealthReading> health() throws InterruptedException;

  /** Requests the active alarms. */
  ReadResult<List<Alarm>> alarms();

  /** Requests the cluster's member list. */
  ReadResult<List<MemberInfo>> members();

  /** Commits a no-op write to a key and returns the store's revision. */
  ReadResult<Long> emptyWrite(String key, @Nullable LateResponse<Long> late);

  /**
   * Grants and revokes the shortest possible lease, and returns its TTL in seconds. etcd derives
   * the shortest TTL from the election timeout, so the TTL reveals that timeout.
   */
  ReadResult<Long> shortestLeaseSeconds();

  /** Makes a linearizable read and returns the store's revision. */
  ReadResult<Long> linearizableRead(String key, @Nullable LateResponse<Long> late);

  /** Makes a serializable read and returns the store's revision. */
  ReadResult<Long> serializableRead(String key);

  /**
   * Returns the hash of the member's data up to a revision. This makes the member read its whole
   * database.
   */
  ReadResult<DataHash> hash(long revision);

  /** Reads the state of the v2 store from {@code /v2/keys}. */
  ReadResult<V2Store> v2Store() throws InterruptedException;

  /**
   * Reads the key that {@code can-stop --hold} writes. The key works like a lock. Its holder has
   * the exclusive permission to stop one member.
   */
  ReadResult<Optional<StopHold>> hold();

  /**
   * Transfers the leadership from this member to another, and waits up to 10s for the transfer.
   * Fails if this member is not the leader. Requires the root role if authentication is enabled.
   *
   * @param targetId the ID of the new leader, in lowercase hexadecimal
   * @return the target's ID
   */
  ReadResult<String> moveLeader(String targetId);

  /**
   * Reads the {@code masterleases} keys of the Kubernetes API servers. The member responds without
   * contacting its peers.
   */
  ReadResult<ApiServerKeys> apiServers();

  /**
   * Returns whether Patroni keeps its keys in the cluster. The member does not contact its peers.
   */
  ReadResult<Boolean> patroni();

  /** Reads the certificate and its CAs from an https URL, which may belong to any member. */
  ReadResult<List<Certificate>> certificates(String url) throws InterruptedException;

  /** Reads the certificate files of the member at an endpoint, which must run on this machine. */
  ReadResult<List<CertificateChain>> certificateFiles(URI endpoint) throws InterruptedException;

  /** Looks for faults in the peer certificate files of that member. */
  ReadResult<List<CertificateFault>> certificateFaults(URI endpoint);

  /**
   * Returns the monotonic time at which the member last announced a shutdown, or null if it has
   * not. This sends no request.
   */
  default @Nullable Long shutdownNanos() {
    return null;
  }

  /** Returns the client certificate in use, or null if there is none. This sends no request. */
  @Nullable CertificateChain clientCertificate();

  /**
   * Returns the member's startup flags, or null if it does not run on this machine or they are not
   * readable.
   */
  @Nullable FlagsReading start();

  /** Returns the member's options that not all etcd versions have. Sends no request. */
  ReadResult<VersionedOptions> versionedOptions() throws InterruptedException;

  @Override
  void close();
}
