package io.etcdprobe.watch.client.access;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.etcdprobe.core.common.pem.PemException;
import io.etcdprobe.core.common.pem.PemKey;
import java.io.ByteArrayInputStream;
import java.security.GeneralSecurityException;
import java.security.Signature;
import java.security.cert.Certificate;
import java.security.cert.CertificateEncodingException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.Base64;
import java.util.List;
import java.util.StringJoiner;
import javax.net.ssl.X509KeyManager;

/**
 * Signs messages between sidecars with the client key for etcd (decision 0096). A signature is
 * followed by its certificate chain. The parts are in Base64, and separated by periods.
 */
public final class Signatures {

  /** No message that TLS signs with this key starts with these bytes. */
  private static final String PREFIX = "etcd-probe sidecar v1\n";

  private static final int MAX_CHAIN = 5;

  private Signatures() {}

  /**
   * Returns the signature, or an empty string if there is no usable client key.
   *
   * @param context what the message is for. It must not contain a null character
   */
  public static String sign(Identity identity, String context, byte[] message) {
    X509KeyManager own = identity.keyManager();
    if (own == null) {
      return "";
    }
    X509Certificate[] chain = own.getCertificateChain(ClientKeyManager.ALIAS);
    try {
      Signature signature = Signature.getInstance(PemKey.signatureOf(chain[0].getPublicKey()));
      signature.initSign(own.getPrivateKey(ClientKeyManager.ALIAS));
      update(signature, context, message);
      StringJoiner parts = new StringJoiner(".");
      parts.add(Base64.getEncoder().encodeToString(signature.sign()));
      List.of(chain).forEach(each -> parts.add(encode(each)));
      return parts.toString();
    } catch (GeneralSecurityException | PemException unusable) {
      return "";
    }
  }

  /**
   * Returns whether a message was signed with a valid client certificate from the identity's CAs.
   * The JDK's public CAs never count, because anyone can get a certificate from them.
   */
  public static boolean verify(Identity identity, String context, byte[] message, String signed) {
    List<String> parts = List.of(signed.split("\\.", MAX_CHAIN + 1));
    if (parts.size() < 2 || !identity.hasAuthorities()) {
      return false;
    }
    try {
      CertificateFactory factory = CertificateFactory.getInstance("X.509");
      X509Certificate[] chain = new X509Certificate[parts.size() - 1];
      for (int i = 0; i < chain.length; i++) {
        byte[] der = Base64.getDecoder().decode(parts.get(i + 1));
        chain[i] = (X509Certificate) factory.generateCertificate(new ByteArrayInputStream(der));
      }
      identity.trusted().checkClientTrusted(chain, chain[0].getPublicKey().getAlgorithm());
      Signature signature = Signature.getInstance(PemKey.signatureOf(chain[0].getPublicKey()));
      signature.initVerify(chain[0].getPublicKey());
      update(signature, context, message);
      return signature.verify(Base64.getDecoder().decode(parts.getFirst()));
    } catch (GeneralSecurityException | PemException | IllegalArgumentException invalid) {
      return false;
    }
  }

  private static void update(Signature signature, String context, byte[] message)
      throws GeneralSecurityException {
    signature.update((PREFIX + context + "\0").getBytes(UTF_8));
    signature.update(message);
  }

  private static String encode(Certificate certificate) {
    try {
      return Base64.getEncoder().encodeToString(certificate.getEncoded());
    } catch (CertificateEncodingException impossible) {
      throw new IllegalStateException("the certificate was read from its encoding", impossible);
    }
  }
}
