package io.etcdprobe.fsync.posix;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.function.Consumer;

/** A netlink(7) socket that sends one request at a time. Not thread-safe. */
final class Netlink implements AutoCloseable {
  static final int ATTRIBUTE_BYTES = 4;

  /** The flags of a request for one object. */
  static final int ONE = 1;

  /** The flags of a request for all objects. */
  static final int DUMP = 0x301;

  private static final int AF_NETLINK = 16;
  private static final int SOCK_RAW_CLOEXEC = 3 | 02000000;
  private static final int SOL_SOCKET = 1;
  private static final int SO_RCVTIMEO = 20;
  private static final int MSG_TRUNC = 0x20;
  private static final int HEADER_BYTES = 16;
  private static final int ERROR = 2;
  private static final int DONE = 3;
  private static final int BUFFER_BYTES = 64 * 1024;

  /** Timeout for the kernel's response, which normally arrives immediately. */
  private static final long TIMEOUT_SECONDS = 1;

  private final Arena arena = Arena.ofShared();

  private final MemorySegment state = LibC.newState();

  private final MemorySegment buffer = arena.allocate(BUFFER_BYTES, 8);

  /**
   * A ByteBuffer view of the native buffer. This class mostly runs without being JIT-compiled. In
   * such code, a ByteBuffer is faster than a MemorySegment.
   */
  private final ByteBuffer response = buffer.asByteBuffer().order(ByteOrder.nativeOrder());

  private final int descriptor;

  private int sequence;

  /** Opens a socket of a netlink family, unless the kernel or its security policy forbids it. */
  Netlink(int family) throws PosixException {
    descriptor = (int) LibC.SOCKET.call(state, AF_NETLINK, SOCK_RAW_CLOEXEC, family);
    if (descriptor < 0) {
      arena.close();
      throw failure("socket");
    }
    MemorySegment timeout = arena.allocate(16, 8);
    timeout.setAtIndex(ValueLayout.JAVA_LONG, 0, TIMEOUT_SECONDS);
    LibC.SETSOCKOPT.call(state, descriptor, SOL_SOCKET, SO_RCVTIMEO, timeout.address(), 16);
  }

  /** Returns an empty body for a request. */
  static ByteBuffer body(int bytes) {
    return ByteBuffer.allocate(bytes).order(ByteOrder.nativeOrder());
  }

  /**
   * Sends a request, and passes on the body of each response. It is valid only during that call.
   */
  void request(int type, int flags, ByteBuffer body, Consumer<ByteBuffer> found)
      throws PosixException {
    if (!arena.scope().isAlive()) {
      throw PosixException.closed("netlink");
    }
    int length = HEADER_BYTES + body.capacity();
    response.clear().putInt(length).putShort((short) type).putShort((short) flags);
    response.putInt(++sequence).putInt(0).put(body.clear());
    if (LibC.SENDTO.call(state, descriptor, buffer.address(), length) < 0) {
      throw failure("sendto");
    }
    while (!receive(found) && flags == DUMP) {
      // Keep receiving until the response is complete.
    }
  }

  /** Receives one part of the response and returns whether it ends a dump. */
  private boolean receive(Consumer<ByteBuffer> found) throws PosixException {
    long length = LibC.RECV.call(state, descriptor, buffer.address(), BUFFER_BYTES, MSG_TRUNC);
    if (length < 0) {
      throw failure("recv");
    }
    int at = 0;
    while (at + HEADER_BYTES <= length) {
      int bytes = response.getInt(at);
      if (length > BUFFER_BYTES || bytes < HEADER_BYTES || at + bytes > length) {
        throw PosixException.of("recv", "netlink", Errno.EIO);
      }
      if (response.getInt(at + 8) == sequence) {
        switch (response.getShort(at + 4)) {
          case DONE -> {
            return true;
          }
          case ERROR ->
              throw new PosixException("request", "netlink", -response.getInt(at + HEADER_BYTES));
          default -> found.accept(slice(response, at + HEADER_BYTES, bytes - HEADER_BYTES));
        }
      }
      at += aligned(bytes);
    }
    return false;
  }

  /** Returns the value of one of the attributes that start at an offset; empty if it is missing. */
  static ByteBuffer attribute(ByteBuffer body, int offset, int type) {
    int at = offset;
    while (at + ATTRIBUTE_BYTES <= body.limit()) {
      int bytes = Short.toUnsignedInt(body.getShort(at));
      if (bytes < ATTRIBUTE_BYTES || at + bytes > body.limit()) {
        break;
      }
      if (body.getShort(at + 2) == type) {
        return slice(body, at + ATTRIBUTE_BYTES, bytes - ATTRIBUTE_BYTES);
      }
      at += aligned(bytes);
    }
    return body(0);
  }

  /**
   * Returns an unsigned number of 1, 4 or 8 bytes, or 0 if this kernel's structure ends before it.
   */
  static long number(ByteBuffer value, int offset, int bytes) {
    if (offset + bytes > value.limit()) {
      return 0;
    }
    return switch (bytes) {
      case 1 -> Byte.toUnsignedLong(value.get(offset));
      case 4 -> Integer.toUnsignedLong(value.getInt(offset));
      default -> value.getLong(offset);
    };
  }

  private static ByteBuffer slice(ByteBuffer whole, int offset, int bytes) {
    return whole.slice(offset, bytes).order(ByteOrder.nativeOrder());
  }

  private static int aligned(int bytes) {
    return (bytes + 3) & ~3;
  }

  private PosixException failure(String call) {
    return new PosixException(call, "netlink", LibC.errno(state));
  }

  @Override
  public void close() {
    if (arena.scope().isAlive()) {
      LibC.CLOSE.call(state, descriptor);
      arena.close();
    }
  }
}
