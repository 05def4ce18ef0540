package io.etcdprobe.watch.client.access;

import io.etcdprobe.core.common.pem.PemException;
import io.etcdprobe.core.common.pem.PemKey;
import io.etcdprobe.core.common.pem.PemText;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.List;

/** Parses a PEM file and includes its path in error messages. */
record PemFile(SecretFile file) {

  /** Returns the PEM blocks in file order. There is at least one. */
  List<PemText.Block> blocks() throws AccessException {
    try {
      return PemText.blocks(file.text());
    } catch (PemException unusable) {
      throw fault(unusable);
    }
  }

  /** Returns the decoded bytes of a PEM block. */
  byte[] decode(PemText.Block block) throws AccessException {
    try {
      return block.decode();
    } catch (PemException unusable) {
      throw fault(unusable);
    }
  }

  /** Returns the private key that matches the given certificate. */
  PrivateKey key(X509Certificate certificate) throws AccessException {
    try {
      return PemKey.read(file.text(), certificate.getPublicKey());
    } catch (PemException unusable) {
      throw fault(unusable);
    }
  }

  private AccessException fault(PemException unusable) {
    return file.fault(String.valueOf(unusable.getMessage()), unusable);
  }

  AccessException fault(String problem) {
    return file.fault(problem, null);
  }

  AccessException fault(String problem, Throwable cause) {
    return file.fault(problem, cause);
  }
}
