package io.etcdprobe.watch.preflight.wire;

import java.nio.ByteBuffer;
import java.util.LinkedHashSet;
import java.util.SequencedSet;

/**
 * Remembers the nonces of recently authenticated clients to detect replays. Nonces of
 * unauthenticated clients are not stored, so they can neither fill memory nor evict valid entries.
 * This class is thread-safe.
 *
 * <p>A replayed nonce gets no response, so the listener stays hidden. A nonce is evicted after
 * 20,000 more clients. A replay of an evicted nonce gets the server's nonce and MAC, but cannot
 * complete the handshake, because the server's nonce is always new.
 */
public final class Nonces {

  /** The maximum number of stored nonces. They take about 2 MB. */
  private static final int MAX_NONCES = 20_000;

  private final SequencedSet<ByteBuffer> seen = new LinkedHashSet<>();

  /** Adds a nonce and returns whether it is new. */
  synchronized boolean fresh(byte[] nonce) {
    boolean fresh = seen.add(ByteBuffer.wrap(nonce.clone()));
    if (seen.size() > MAX_NONCES) {
      seen.removeFirst();
    }
    return fresh;
  }
}
