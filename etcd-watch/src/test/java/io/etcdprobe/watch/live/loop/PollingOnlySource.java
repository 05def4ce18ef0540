package io.etcdprobe.watch.live.loop;

import io.etcdprobe.core.availability.StopHold;
import io.etcdprobe.core.look.CertificateFault;
import io.etcdprobe.core.member.ApiServerKeys;
import io.etcdprobe.core.member.Certificate;
import io.etcdprobe.core.member.CertificateChain;
import io.etcdprobe.core.member.DataHash;
import io.etcdprobe.core.member.ReadError;
import io.etcdprobe.core.member.ReadResult;
import io.etcdprobe.core.member.V2Store;
import io.etcdprobe.core.member.VersionedOptions;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A base for fake members in tests that need only the regular polling requests. It denies the other
 * requests, such as those for hashes, certificates and the v2 store.
 */
interface PollingOnlySource extends MemberSource {

  private static <T> ReadResult<T> refused() {
    return ReadResult.failed(0, 0, new ReadError(ReadError.Kind.FORBIDDEN, "not scripted"));
  }

  @Override
  default ReadResult<DataHash> hash(long revision) {
    return refused();
  }

  @Override
  default ReadResult<ApiServerKeys> apiServers() {
    return refused();
  }

  @Override
  default ReadResult<Boolean> patroni() {
    return refused();
  }

  @Override
  default ReadResult<String> moveLeader(String targetId) {
    return refused();
  }

  @Override
  default ReadResult<V2Store> v2Store() {
    return refused();
  }

  @Override
  default ReadResult<Optional<StopHold>> hold() {
    return refused();
  }

  @Override
  default ReadResult<List<Certificate>> certificates(String url) {
    return refused();
  }

  @Override
  default ReadResult<List<CertificateChain>> certificateFiles(URI endpoint) {
    return refused();
  }

  @Override
  default ReadResult<List<CertificateFault>> certificateFaults(URI endpoint) {
    return refused();
  }

  @Override
  default @Nullable CertificateChain clientCertificate() {
    return null;
  }

  @Override
  default ReadResult<VersionedOptions> versionedOptions() {
    return refused();
  }
}
