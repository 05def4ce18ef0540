package io.etcdprobe.watch.peer;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.MessageDigest;
import java.security.spec.X509EncodedKeySpec;
import java.time.Duration;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import javax.crypto.KeyAgreement;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * A temporary X25519 key, from which two sidecars derive the MAC of a response. Signing each
 * response with RSA would take over ten times the CPU time of the rest. Not thread-safe.
 */
final class SessionKey {

  /** How long a signature is used before it is made or verified again. */
  static final Duration LIFETIME = Duration.ofHours(1);

  /** What the signature of a public key is for. */
  static final String CONTEXT = "session key";

  private static final String CURVE = "X25519";
  private static final String MAC = "HmacSHA256";
  private static final int MAX_SECRETS = 16;

  private final KeyPair pair;

  /** The keys of the latest MACs, by the other side's public key. */
  private final SequencedMap<String, SecretKeySpec> secrets = new LinkedHashMap<>();

  SessionKey() {
    try {
      pair = KeyPairGenerator.getInstance(CURVE).generateKeyPair();
    } catch (GeneralSecurityException impossible) {
      throw new IllegalStateException("this Java runtime does not support X25519", impossible);
    }
  }

  /** Returns the public key in Base64 for URLs. */
  String publicKey() {
    return encode(pair.getPublic().getEncoded());
  }

  /**
   * Returns the MAC of a response, or an empty string if the other side's public key is invalid.
   *
   * @param query the request's query, which has the client's nonce and public key
   */
  String mac(String otherKey, String query, byte[] body) {
    try {
      Mac mac = Mac.getInstance(MAC);
      mac.init(secret(otherKey));
      mac.update((query + "\0").getBytes(UTF_8));
      return encode(mac.doFinal(body));
    } catch (GeneralSecurityException | IllegalArgumentException invalid) {
      return "";
    }
  }

  /** Returns whether a response has the right MAC. */
  boolean verify(String otherKey, String query, byte[] body, String mac) {
    return !mac.isEmpty()
        && MessageDigest.isEqual(mac(otherKey, query, body).getBytes(UTF_8), mac.getBytes(UTF_8));
  }

  private SecretKeySpec secret(String otherKey) throws GeneralSecurityException {
    SecretKeySpec secret = secrets.get(otherKey);
    if (secret == null) {
      X509EncodedKeySpec other = new X509EncodedKeySpec(Base64.getUrlDecoder().decode(otherKey));
      KeyAgreement agreement = KeyAgreement.getInstance(CURVE);
      agreement.init(pair.getPrivate());
      agreement.doPhase(KeyFactory.getInstance(CURVE).generatePublic(other), true);
      byte[] hash = MessageDigest.getInstance("SHA-256").digest(agreement.generateSecret());
      secret = new SecretKeySpec(hash, MAC);
    }
    secrets.putLast(otherKey, secret);
    if (secrets.size() > MAX_SECRETS) {
      secrets.pollFirstEntry();
    }
    return secret;
  }

  private static String encode(byte[] bytes) {
    return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
  }
}
