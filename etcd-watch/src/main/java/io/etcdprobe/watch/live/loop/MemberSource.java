package io.etcdprobe.watch.live.loop;

import io.etcdprobe.core.canstop.StopHold;
import io.etcdprobe.core.watch.member.Alarm;
import io.etcdprobe.core.watch.member.ApiServerKeys;
import io.etcdprobe.core.watch.member.Certificate;
import io.etcdprobe.core.watch.member.CertificateChain;
import io.etcdprobe.core.watch.member.DataHash;
import io.etcdprobe.core.watch.member.FlagsReading;
import io.etcdprobe.core.watch.member.HealthReading;
import io.etcdprobe.core.watch.member.MemberInfo;
import io.etcdprobe.core.watch.member.MetricsReading;
import io.etcdprobe.core.watch.member.RaftReading;
import io.etcdprobe.core.watch.member.ReadResult;
import io.etcdprobe.core.watch.member.StatusReading;
import io.etcdprobe.core.watch.member.V2Store;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * All requests to one member. Each call blocks until it has a result or times out. Calls of
 * different threads do not wait for each other.
 */
public interface MemberSource extends AutoCloseable {

  /** Maintenance.Status. */
  ReadResult<StatusReading> status();

  /** {@code /metrics}. */
  ReadResult<MetricsReading> metrics() throws InterruptedException;

  /** {@code /debug/vars}. */
  ReadResult<RaftReading> raft() throws InterruptedException;

  /** {@code /health}. */
  ReadResult<HealthReading> health() throws InterruptedException;

  /** The alarms that are raised. */
  ReadResult<List<Alarm>> alarms();

  /** The members of its cluster. */
  ReadResult<List<MemberInfo>> members();

  /** Commits a write to a key that changes nothing, and returns the store's revision. */
  ReadResult<Long> emptyWrite(String key);

  /** Grants and revokes the shortest possible lease, and returns its length in seconds. */
  ReadResult<Long> shortestLeaseSeconds();

  /** Makes a linearizable read and returns the store's revision. */
  ReadResult<Long> linearizableRead(String key);

  /** Makes a serializable read and returns the store's revision. */
  ReadResult<Long> serializableRead(String key);

  /** Returns the hash of its data up to a revision. It reads its whole database for that. */
  ReadResult<DataHash> hash(long revision);

  /** {@code /v2/keys}. */
  ReadResult<V2Store> v2Store() throws InterruptedException;

  /** Reads the key behind {@code can-stop --hold}. */
  ReadResult<Optional<StopHold>> hold();

  /**
   * Asks this member to hand the leadership to another, and waits up to ten seconds until that one
   * leads. Fails if this member does not lead. Needs root if authentication is on.
   *
   * @param targetId lower-case hexadecimal
   * @return the target's ID
   */
  ReadResult<String> moveLeader(String targetId);

  /** Reads the keys of the Kubernetes API servers. The member responds without its peers. */
  ReadResult<ApiServerKeys> apiServers();

  /** Reads the certificate at an https URL of any member, followed by its CAs. */
  ReadResult<List<Certificate>> certificates(String url) throws InterruptedException;

  /** Returns the client certificate that is in use, without a request; null if there is none. */
  @Nullable CertificateChain clientCertificate();

  /** Its start options, if it runs on this machine and they are readable; else null. */
  @Nullable FlagsReading start();

  @Override
  void close();
}
