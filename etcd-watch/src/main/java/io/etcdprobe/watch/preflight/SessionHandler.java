package io.etcdprobe.watch.preflight;

import io.etcdprobe.core.common.timing.NanoClock;
import io.etcdprobe.core.preflight.HostLoad;
import io.etcdprobe.watch.preflight.wire.AuthenticatedConnection;
import io.etcdprobe.watch.preflight.wire.Message;
import io.etcdprobe.watch.preflight.wire.PreflightException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.nio.file.Path;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Serves the requests of one authenticated client. Only one thread may use an instance.
 */
final class SessionHandler implements AutoCloseable {

  /**
   * Sends the current step to the client, and fails if the client has disconnected.
   */
  interface Progress {
    void doing(String text) throws IOException;

    /**
     * Registers a task that runs when the client disconnects. The task must not block.
     */
    void onDisconnect(Runnable end);
  }

  /**
   * The read timeout for the client's next request. It is extended while datagrams are being sent.
   */
  private static final int SILENCE_MILLIS = 60_000;

  private static final long MILLI_NANOS = 1_000_000;

  private static final int MOST_DATAGRAMS = 400_000;
  private static final Duration LONGEST_WATCH = Duration.ofHours(1);
  private static final Duration LONGEST_BULK = Duration.ofSeconds(60);
  private static final long MOST_BULK_BYTES = 1L << 40;
  private static final int ETHERNET_MTU = 1500;
  private static final Path PROC = Path.of("/proc");

  private final AuthenticatedConnection conversation;
  private final Sessions sessions;
  private final NanoClock clock;
  private final Message.Identity present;
  private @Nullable UdpSession session;
  private @Nullable PauseMeter standstill;
  private HostCounters before;
  private int silenceMillis = SILENCE_MILLIS;

  SessionHandler(
      AuthenticatedConnection conversation,
      Sessions sessions,
      NanoClock clock,
      Message.Identity present) {
    this.conversation = conversation;
    this.sessions = sessions;
    this.clock = clock;
    this.present = present;
    before = HostCounters.read(PROC, clock);
  }

  /**
   * Responds to requests until the client disconnects.
   */
  void serve() throws IOException, PreflightException {
    boolean goesOn = true;
    while (goesOn) {
      goesOn = answer(conversation.receive(silenceMillis));
    }
  }

  private boolean answer(Message question) throws IOException {
    switch (question) {
      case Message.Identify ignored -> conversation.send(present);
      case Message.OpenSession watch -> conversation.send(watch(watch));
      case Message.EndSession ignored -> conversation.send(seen());
      case Message.Probe probe -> conversation.send(probe(probe));
      case Message.Echo ignored -> {
        conversation.send(new Message.Ready());
        MessageEcho.serve(conversation);
        return false;
      }
      case Message.ReceiveBulk ignored -> {
        conversation.send(new Message.Ready());
        try (WaitLimit _ = new WaitLimit(LONGEST_BULK, conversation::close)) {
          conversation.send(BulkData.take(conversation.in(), clock));
        }
        return false;
      }
      case Message.SendBulk give -> {
        try (WaitLimit _ = new WaitLimit(LONGEST_BULK, conversation::close)) {
          BulkData.send(
              conversation.out(), Math.min(give.bytes(), MOST_BULK_BYTES), give.nanos(), clock);
        }
        return false;
      }
      default -> {
        conversation.send(
            new Message.Refused("cannot answer " + question.getClass().getSimpleName()));
        return false;
      }
    }
    return true;
  }

  /**
   * Runs a probe and sends the current step to the client every second.
   */
  private Message probe(Message.Probe probe) {
    try (ProgressReporter progress = new ProgressReporter(conversation)) {
      return sessions.probe(conversation, probe, progress);
    }
  }

  private Message watch(Message.OpenSession watch) throws IOException {
    endSession();
    if (watch.datagrams() < 0
        || watch.datagrams() > MOST_DATAGRAMS
        || watch.nanos() < 0
        || watch.nanos() > LONGEST_WATCH.toNanos()) {
      return new Message.Refused("takes at most " + MOST_DATAGRAMS + " datagrams in an hour");
    }
    UdpSession opened = sessions.open(conversation, watch.datagrams());
    if (opened == null) {
      return new Message.Refused("has too many sessions");
    }
    session = opened;
    silenceMillis = SILENCE_MILLIS + (int) (watch.nanos() / MILLI_NANOS);
    standstill = new PauseMeter(clock);
    before = HostCounters.read(PROC, clock);
    return new Message.SessionOpened(opened.number(), mtu(conversation.socket().getLocalAddress()));
  }

  private Message seen() {
    UdpSession ended = session;
    if (ended == null) {
      return new Message.Refused("has no session");
    }
    Message seen = ended.seen(load());
    endSession();
    return seen;
  }

  private HostLoad load() {
    return HostCounters.read(PROC, clock).since(before, PROC, standstill);
  }

  /**
   * Returns the MTU of the local interface that has the given address, or 1500 (Ethernet) if there is no such interface.
   */
  static int mtu(InetAddress address) throws IOException {
    NetworkInterface found = NetworkInterface.getByInetAddress(address);
    if (found == null && address.isLoopbackAddress()) {
      // All of 127.0.0.0/8 belongs to the same interface as 127.0.0.1.
      found = NetworkInterface.getByInetAddress(InetAddress.getLoopbackAddress());
    }
    return found == null ? ETHERNET_MTU : found.getMTU();
  }

  private void endSession() {
    silenceMillis = SILENCE_MILLIS;
    if (session != null) {
      sessions.end(session);
      session = null;
    }
    if (standstill != null) {
      standstill.close();
      standstill = null;
    }
  }

  @Override
  public void close() {
    endSession();
    conversation.close();
  }
}
