package io.etcdprobe.fsync.posix;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.StructLayout;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.VarHandle;
import java.util.Optional;

/**
 * Provides access to C library functions.
 *
 * <p>The JVM generates code for each distinct call signature, which adds milliseconds to startup.
 * Rarely called functions therefore share one signature, {@link Function}. A function has its own
 * signature if it is called while latency is measured, or if only one command needs it. Such a
 * function is linked on first use.
 *
 * <p>Calls that can block do not use {@code Linker.Option.critical}. With that option, a blocked
 * call would delay garbage collection until the disk responds.
 */
@SuppressWarnings("restricted") // Native access is the purpose of this class.
final class LibC {

  private static final Linker LINKER = Linker.nativeLinker();
  private static final StructLayout STATE = Linker.Option.captureStateLayout();
  private static final VarHandle ERRNO =
      STATE.varHandle(MemoryLayout.PathElement.groupElement("errno"));

  /**
   * The method handle through which every {@link Function} is called. It saves errno before the JVM
   * can overwrite the value.
   */
  private static final MethodHandle CALL =
      LINKER.downcallHandle(
          FunctionDescriptor.of(
              JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG),
          Linker.Option.captureCallState("errno"));

  static final Function OPENAT = new Function("openat");
  static final Function MKDIRAT = new Function("mkdirat");
  static final Function UNLINKAT = new Function("unlinkat");
  static final Function RENAMEAT = new Function("renameat");
  static final Function CLOSE = new Function("close");
  static final Function READ = new Function("read");
  static final Function WRITE = new Function("write");
  static final Function PWRITE = new Function("pwrite");
  static final Function FSYNC = new Function("fsync");
  static final Function FTRUNCATE = new Function("ftruncate");
  static final Function FALLOCATE = new Function("fallocate");
  static final Function LSEEK = new Function("lseek");
  static final Function FLOCK = new Function("flock");
  static final Function STATVFS = new Function("statvfs");
  static final Function FSTATVFS = new Function("fstatvfs");
  static final Function GETXATTR = new Function("getxattr");
  static final Function PRCTL = new Function("prctl");
  static final Function ISATTY = new Function("isatty");
  static final Function IOCTL = new Function("ioctl");
  static final Function GETPAGESIZE = new Function("getpagesize");
  static final Function FCNTL = new Function("fcntl");
  static final Function EXIT = new Function("_exit");
  static final Function SIGNAL = new Function("signal");

  /** Available since glibc 2.28. */
  static final Function STATX = new Function("statx", 332, 291);

  static final Function CLOCK_GETTIME = new Function("clock_gettime");

  /** Available since glibc 2.27. */
  static final Function MEMFD_CREATE = new Function("memfd_create", 319, 279);

  static final Function UNSHARE = new Function("unshare");

  /** Available since glibc 2.36 and Linux 5.12. */
  static final Function MOUNT_SETATTR = new Function("mount_setattr", 442, 442);

  static final Function ADJTIMEX = new Function("adjtimex");

  static final Function MMAP = new Function("mmap");
  static final Function MUNMAP = new Function("munmap");
  static final Function SOCKET = new Function("socket");
  static final Function SETSOCKOPT = new Function("setsockopt");
  static final Function SENDTO = new Function("sendto");
  static final Function RECV = new Function("recv");

  /** Unlike most functions, this one returns the error number instead of setting errno. */
  static final Function FADVISE = new Function("posix_fadvise");

  /** Returns the address of the calling thread's errno. */
  static final Function ERRNO_LOCATION = new Function("__errno_location");

  /**
   * A C function with up to six integer or pointer arguments. It is always called with six
   * arguments, however many it takes. This works on 64-bit x86 and ARM Linux because each argument
   * has its own register, regardless of width, and a function ignores unused registers.
   *
   * <p>If an argument is a memory address, the caller must keep that memory alive until the call
   * returns.
   */
  static final class Function {

    private final String name;
    private final MemorySegment entry;

    /**
     * The number of the system call that is made if the C library lacks the function. It is -1 if
     * the C library has the function.
     */
    private final long systemCall;

    private Function(String name) {
      this.name = name;
      this.entry = LINKER.defaultLookup().findOrThrow(name);
      this.systemCall = -1;
    }

    /**
     * Looks up a function that older C libraries lack. If the function is missing, the system call
     * is made directly. The function may have at most five parameters.
     *
     * @param x86 the system call number on x86-64
     * @param arm the system call number on aarch64
     */
    Function(String name, long x86, long arm) {
      Optional<MemorySegment> found = LINKER.defaultLookup().find(name);
      this.name = name;
      this.entry = found.orElseGet(() -> LINKER.defaultLookup().findOrThrow("syscall"));
      this.systemCall = found.isPresent() ? -1 : OpenFlag.ARM ? arm : x86;
    }

    /** Returns the address of the function. */
    long address() {
      return entry.address();
    }

    /**
     * Calls the C function. After a failure, pass the same {@code state} buffer to {@link
     * LibC#errno} to get the error number.
     */
    long call(MemorySegment state, long a, long b, long c, long d, long e, long f) {
      try {
        return systemCall < 0
            ? (long) CALL.invokeExact(entry, state, a, b, c, d, e, f)
            : (long) CALL.invokeExact(entry, state, systemCall, a, b, c, d, e);
      } catch (Throwable thrown) {
        throw impossible(thrown);
      }
    }

    long call(MemorySegment state, long a, long b, long c, long d, long e) {
      return call(state, a, b, c, d, e, 0);
    }

    long call(MemorySegment state, long a, long b, long c, long d) {
      return call(state, a, b, c, d, 0, 0);
    }

    long call(MemorySegment state, long a, long b, long c) {
      return call(state, a, b, c, 0, 0, 0);
    }

    long call(MemorySegment state, long a, long b) {
      return call(state, a, b, 0, 0, 0, 0);
    }

    long call(MemorySegment state, long a) {
      return call(state, a, 0, 0, 0, 0, 0);
    }

    long call(MemorySegment state) {
      return call(state, 0, 0, 0, 0, 0, 0);
    }

    @Override
    public String toString() {
      return name;
    }
  }

  /**
   * Holds the method handles for write(2) and fdatasync(2), the two calls whose latency is
   * measured. These handles do not save errno. Saving it would allocate memory on each call until
   * the JIT has fully compiled the code. Use {@link #errnoNow} to read errno after a failure.
   */
  static final class Measured {

    static final MethodHandle WRITE = plain("write", JAVA_LONG, JAVA_INT, ADDRESS, JAVA_LONG);
    static final MethodHandle FDATASYNC = plain("fdatasync", JAVA_INT, JAVA_INT);

    /**
     * Returns the address of errno. The handle uses {@code Linker.Option.critical}, so the JVM does
     * not change the thread's state during the call. Such a change could overwrite errno. Linking a
     * handle always overwrites errno, so this handle is linked in advance, together with write and
     * fdatasync.
     */
    private static final MethodHandle ERRNO_NOW =
        LINKER.downcallHandle(
            LINKER.defaultLookup().findOrThrow("__errno_location"),
            FunctionDescriptor.of(ADDRESS),
            Linker.Option.critical(false));

    static {
      // The first call links the call site, which can overwrite errno too.
      errnoNow();
    }

    private Measured() {}

    /**
     * Returns the calling thread's current errno. Use it right after a call fails, if that call did
     * not save errno itself.
     *
     * <p>In rare cases the JVM pauses the thread just as the call returns. The value may then come
     * from another call. Callers therefore distrust an error number that makes no sense for their
     * call.
     */
    static int errnoNow() {
      try {
        MemorySegment location = (MemorySegment) ERRNO_NOW.invokeExact();
        return location.reinterpret(JAVA_INT.byteSize()).get(JAVA_INT, 0);
      } catch (Throwable thrown) {
        throw impossible(thrown);
      }
    }
  }

  private LibC() {}

  /**
   * Returns a method handle for a C function. The handle has exactly the given signature, whereas
   * {@link Function} always passes six arguments. The handle does not save errno. Only some
   * etcd-probe commands need such handles.
   */
  static MethodHandle plain(String name, MemoryLayout result, MemoryLayout... parameters) {
    return LINKER.downcallHandle(
        LINKER.defaultLookup().findOrThrow(name), FunctionDescriptor.of(result, parameters));
  }

  /**
   * Returns a method handle for a C function with the given signature. After each call, the handle
   * saves errno in a buffer from {@link #newState}.
   */
  static MethodHandle capturing(String name, MemoryLayout result, MemoryLayout... parameters) {
    return LINKER.downcallHandle(
        LINKER.defaultLookup().findOrThrow(name),
        FunctionDescriptor.of(result, parameters),
        Linker.Option.captureCallState("errno"));
  }

  /**
   * Returns a method handle for syscall(2), which makes a system call by its number. The handle
   * does not save errno.
   */
  static MethodHandle systemCall(MemoryLayout... parameters) {
    MemoryLayout[] all = new MemoryLayout[parameters.length + 1];
    all[0] = JAVA_LONG;
    System.arraycopy(parameters, 0, all, 1, parameters.length);
    return LINKER.downcallHandle(
        LINKER.defaultLookup().findOrThrow("syscall"),
        FunctionDescriptor.of(JAVA_LONG, all),
        Linker.Option.firstVariadicArg(1));
  }

  /**
   * Allocates a buffer in which a native call saves its errno. The garbage collector frees the
   * buffer.
   */
  static MemorySegment newState() {
    return Arena.ofAuto().allocate(STATE);
  }

  /**
   * Returns the errno that a call stored in {@code state}, a buffer from {@link #newState}. The
   * value is valid only if the last call with that buffer failed.
   */
  static int errno(MemorySegment state) {
    return (int) ERRNO.get(state, 0L);
  }

  /**
   * Returns the memory where the C library stores the calling thread's errno. Read this memory
   * immediately after a call fails, if that call did not save errno itself.
   */
  static MemorySegment errnoOfThisThread() {
    return MemorySegment.ofAddress(ERRNO_LOCATION.call(newState()))
        .reinterpret(JAVA_INT.byteSize());
  }

  /**
   * Wraps a Throwable from a method handle call in an AssertionError. Method handles declare
   * Throwable, but none is expected, because native calls do not throw.
   */
  static AssertionError impossible(Throwable thrown) {
    if (thrown instanceof Error error) {
      throw error;
    }
    return new AssertionError(thrown);
  }
}
