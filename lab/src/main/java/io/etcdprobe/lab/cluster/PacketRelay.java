package io.etcdprobe.lab.cluster;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;

/** Delays or drops the IPv4 packets that are routed to a new TUN device. It needs no netem. */
final class PacketRelay implements AutoCloseable {
  private static final int O_RDWR_CLOEXEC = 02000002;
  private static final int TUNSETIFF = 0x400454ca;
  private static final short TUN_WITHOUT_HEADER = 0x1001;
  private static final int MTU = 1500;

  /** The offsets of the last byte of the source and of the destination address. */
  private static final int SOURCE = 15;

  private static final int DESTINATION = 19;

  @SuppressWarnings("restricted")
  private static final MethodHandle LIBC =
      Linker.nativeLinker()
          .downcallHandle(
              FunctionDescriptor.of(
                  ValueLayout.JAVA_INT,
                  ValueLayout.JAVA_LONG,
                  ValueLayout.JAVA_LONG,
                  ValueLayout.JAVA_LONG));

  private final MemorySegment in = Arena.ofAuto().allocate(MTU, 8);
  private final MemorySegment out = Arena.ofAuto().allocate(MTU, 8);
  private final ScheduledExecutorService sender =
      Executors.newSingleThreadScheduledExecutor(Thread.ofPlatform().daemon().factory());
  private final String device;
  private final int descriptor;

  /** Starts a relay that looks up each packet's link by the last bytes of its two addresses. */
  PacketRelay(String device, BiFunction<Byte, Byte, Link> links) throws IOException {
    this.device = device;
    in.setString(0, "/dev/net/tun");
    descriptor = call("open", in.address(), O_RDWR_CLOEXEC, 0);
    out.setString(0, device);
    out.set(ValueLayout.JAVA_SHORT, 16, TUN_WITHOUT_HEADER);
    if (call("ioctl", descriptor, TUNSETIFF, out.address()) < 0) {
      throw new IOException("could not create the TUN device " + device);
    }
    Thread.ofPlatform().daemon().name(device).start(() -> relay(links));
  }

  private void relay(BiFunction<Byte, Byte, Link> links) {
    Random random = new Random(device.hashCode());
    Map<List<Byte>, Queue<byte[]>> paths = new HashMap<>();
    int length;
    while ((length = call("read", descriptor, in.address(), MTU)) > DESTINATION) {
      byte[] packet = in.asSlice(0, length).toArray(ValueLayout.JAVA_BYTE);
      Link link = links.apply(packet[SOURCE], packet[DESTINATION]);
      if (!link.held() && random.nextDouble() >= link.loss()) {
        // Each timer sends the oldest packet of its path, so that jitter keeps the order.
        Queue<byte[]> path =
            paths.computeIfAbsent(
                List.of(packet[SOURCE], packet[DESTINATION]), _ -> new ConcurrentLinkedQueue<>());
        path.add(packet);
        var _ =
            sender.schedule(
                () -> send(path.remove()),
                link.delayNanos() + random.nextLong(link.jitterNanos() + 1),
                TimeUnit.NANOSECONDS);
      }
    }
    sender.close();
    call("close", descriptor, 0, 0);
  }

  private void send(byte[] packet) {
    call("write", descriptor, out.copyFrom(MemorySegment.ofArray(packet)).address(), packet.length);
  }

  private static int call(String function, long first, long second, long third) {
    try {
      return (int)
          LIBC.invokeExact(
              Linker.nativeLinker().defaultLookup().findOrThrow(function), first, second, third);
    } catch (Throwable impossible) {
      throw new IllegalStateException(impossible);
    }
  }

  /** Deletes the device, which ends the relay's thread. */
  @Override
  public void close() throws IOException {
    Shell.run("ip", "link", "delete", device);
  }
}
