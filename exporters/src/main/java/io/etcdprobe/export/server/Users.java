package io.etcdprobe.export.server;

import at.favre.lib.crypto.bcrypt.BCrypt;
import at.favre.lib.crypto.bcrypt.LongPasswordStrategies;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.InvalidKeyException;
import java.security.NoSuchAlgorithmException;
import java.security.SecureRandom;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/**
 * Verifies user passwords against their bcrypt hashes. bcrypt is slow by design, so the results are
 * cached for both correct and wrong passwords. Repeated scrapes therefore need no further bcrypt
 * check. The cache key is an HMAC of the credentials.
 *
 * <p>Checking an unknown user name takes as long as checking a wrong password.
 */
final class Users {

  private static final String DIGEST = "HmacSHA256";

  /**
   * The maximum number of cached valid credentials. It is higher than any expected number of users.
   */
  private static final int MAX_RIGHT = 256;

  /**
   * The maximum number of cached invalid credentials. The least recently used entry is evicted
   * first.
   */
  private static final int MAX_WRONG = 1024;

  /** The result of a password check. */
  enum Match {
    RIGHT,
    WRONG
  }

  private static final BCrypt.Verifyer VERIFIER =
      BCrypt.verifyer(
          BCrypt.Version.VERSION_2B, LongPasswordStrategies.truncate(BCrypt.Version.VERSION_2B));

  private final Map<String, String> hashes;
  private final String dummyHash;
  private final SecretKeySpec key;
  private final Set<ByteBuffer> right = ConcurrentHashMap.newKeySet();
  private final Map<ByteBuffer, Match> wrong =
      Collections.synchronizedMap(
          new LinkedHashMap<>(16, 0.75f, true) {
            @Override
            protected boolean removeEldestEntry(Map.Entry<ByteBuffer, Match> eldest) {
              return size() > MAX_WRONG;
            }
          });

  /**
   * Creates a password checker with an empty cache.
   *
   * @param hashes the bcrypt hashes, keyed by user name
   */
  Users(Map<String, String> hashes) {
    this.hashes = Map.copyOf(hashes);
    byte[] secret = new byte[32];
    new SecureRandom().nextBytes(secret);
    this.key = new SecretKeySpec(secret, DIGEST);
    this.dummyHash = dummyHash(hashes);
  }

  /**
   * Returns a dummy hash that matches no password. Its bcrypt cost is the highest cost among the
   * given hashes.
   */
  private static String dummyHash(Map<String, String> hashes) {
    String cost =
        hashes.values().stream()
            .map(hash -> hash.substring(4, 6))
            .max(String::compareTo)
            .orElse("10");
    return "$2b$" + cost + "$" + ".".repeat(53);
  }

  /** Returns whether no users are configured, in which case no password is required. */
  boolean none() {
    return hashes.isEmpty();
  }

  /**
   * Returns the cached result for the credentials, or null if there is none. This lookup is fast.
   */
  @Nullable Match known(BasicCredentials basicCredentials) {
    ByteBuffer digest = digest(basicCredentials);
    return right.contains(digest) ? Match.RIGHT : wrong.get(digest);
  }

  /**
   * Verifies the credentials with bcrypt and caches the result. This takes tens to hundreds of
   * milliseconds.
   */
  Match check(BasicCredentials basicCredentials) {
    String hash = hashes.get(basicCredentials.name());
    boolean matches =
        VERIFIER.verify(
                    basicCredentials.password(),
                    (hash == null ? dummyHash : hash).getBytes(StandardCharsets.US_ASCII))
                .verified
            && hash != null;
    ByteBuffer digest = digest(basicCredentials);
    if (!matches) {
      wrong.put(digest, Match.WRONG);
      return Match.WRONG;
    }
    if (right.size() < MAX_RIGHT) {
      right.add(digest);
    }
    return Match.RIGHT;
  }

  private ByteBuffer digest(BasicCredentials basicCredentials) {
    try {
      Mac mac = Mac.getInstance(DIGEST);
      mac.init(key);
      byte[] name = basicCredentials.name().getBytes(StandardCharsets.UTF_8);
      mac.update(ByteBuffer.allocate(Integer.BYTES).putInt(name.length).array());
      mac.update(name);
      return ByteBuffer.wrap(mac.doFinal(basicCredentials.password()));
    } catch (NoSuchAlgorithmException | InvalidKeyException everyPlatformHasIt) {
      throw new IllegalStateException(everyPlatformHasIt);
    }
  }
}
