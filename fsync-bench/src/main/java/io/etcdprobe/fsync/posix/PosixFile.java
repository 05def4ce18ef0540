package io.etcdprobe.fsync.posix;

import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.file.Path;
import java.util.Set;

/**
 * An open file and the few system calls that etcd-probe needs.
 *
 * <p>{@link #write}, {@link #pwrite} and {@link #fdatasync} allocate memory only if they fail. One
 * thread at a time may use a file. Any thread may call {@link #close}.
 */
public final class PosixFile implements AutoCloseable {

  private static final int SET_FLAGS = 4;

  /** The ioctl request BLKGETSIZE64, which is the same on x86-64 and aarch64. */
  private static final long GET_DEVICE_SIZE = 0x80081272L;

  private final int descriptor;
  private final String name;
  private final MemorySegment state = LibC.newState();
  private volatile boolean closed;

  PosixFile(int descriptor, String name) {
    this.descriptor = descriptor;
    this.name = name;
  }

  /**
   * Opens the file at a path, following symbolic links. The file is read-only unless {@link
   * OpenFlag#READ_WRITE} is given.
   */
  public static PosixFile open(Path path, Set<OpenFlag> flags) throws PosixException {
    int bits = OpenFlag.bits(flags) & ~OpenFlag.WRITE_ONLY;
    return new PosixFile(PosixDirectory.openAnywhere(path.toString(), bits), path.toString());
  }

  /** Creates a private in-memory file that disappears when it is closed. */
  public static PosixFile inMemory(String name) throws PosixException {
    MemorySegment state = LibC.newState();
    try (Arena arena = Arena.ofConfined()) {
      int result = (int) LibC.MEMFD_CREATE.call(state, arena.allocateFrom(name).address(), 1);
      if (result < 0) {
        throw new PosixException("memfd_create", name, LibC.errno(state));
      }
      return new PosixFile(result, name);
    }
  }

  /**
   * Writes {@code length} bytes at the current file position. Continues after a short write until
   * all bytes are written.
   */
  public void write(MemorySegment buffer, long length) throws PosixException {
    long written = 0;
    MemorySegment rest = buffer;
    while (written < length) {
      long result;
      try {
        result = (long) LibC.Measured.WRITE.invokeExact(descriptor, rest, length - written);
      } catch (Throwable thrown) {
        throw LibC.impossible(thrown);
      }
      if (result < 0) {
        throw writeFailure(rest, length - written);
      }
      written += result;
      if (written < length) {
        rest = buffer.asSlice(written);
      }
    }
  }

  /**
   * Writes {@code length} bytes, starting at {@code from} in the buffer, to the given file offset.
   */
  public void pwrite(MemorySegment buffer, long from, long length, long offset)
      throws PosixException {
    long written = 0;
    while (written < length) {
      long result =
          LibC.PWRITE.call(
              state,
              descriptor,
              buffer.asSlice(from + written).address(),
              length - written,
              offset + written);
      written += checked("pwrite", result);
    }
  }

  /** Makes the data durable, along with the metadata needed to read it back. */
  public void fdatasync() throws PosixException {
    int result;
    try {
      result = (int) LibC.Measured.FDATASYNC.invokeExact(descriptor);
    } catch (Throwable thrown) {
      throw LibC.impossible(thrown);
    }
    if (result < 0) {
      // Linux reports a failed writeback only once, so a second call would not tell the reason.
      int errno = LibC.Measured.errnoNow();
      throw new PosixException(
          "fdatasync", name, Errno.canComeFromADisk(errno) ? errno : Errno.EIO.number());
    }
  }

  /** Makes data and metadata durable. */
  public void fsync() throws PosixException {
    checked("fsync", (int) LibC.FSYNC.call(state, descriptor));
  }

  /** Sets the file's size in bytes. */
  public void ftruncate(long size) throws PosixException {
    checked("ftruncate", (int) LibC.FTRUNCATE.call(state, descriptor, size));
  }

  /**
   * Allocates the first {@code size} bytes of the file, which also sets its size (fallocate mode
   * 0).
   */
  public void fallocate(long size) throws PosixException {
    checked("fallocate", (int) LibC.FALLOCATE.call(state, descriptor, 0, 0, size));
  }

  /** Sets the position of the next {@link #write}, in bytes from the beginning. */
  public void seek(long position) throws PosixException {
    checked("lseek", LibC.LSEEK.call(state, descriptor, position, 0));
  }

  /**
   * Asks the kernel to drop clean pages in the first {@code length} bytes from the page cache
   * (POSIX_FADV_DONTNEED).
   */
  public void dropCache(long length) throws PosixException {
    int error = advise(0, length, 4);
    if (error != 0) {
      throw new PosixException("posix_fadvise", name, error);
    }
  }

  /**
   * Tells the kernel to expect random reads in a range, which disables readahead.
   *
   * @return 0, or the error number
   */
  public int expectRandom(long offset, long length) {
    return advise(offset, length, 1);
  }

  private int advise(long offset, long length, int advice) {
    return (int) LibC.FADVISE.call(state, descriptor, offset, length, advice);
  }

  /**
   * Makes a single write call, which may write fewer bytes than requested.
   *
   * @return the bytes written, or the negative error number
   */
  public long writeOnce(MemorySegment buffer, long length, long offset) {
    long result = LibC.PWRITE.call(state, descriptor, buffer.address(), length, offset);
    return result >= 0 ? result : -LibC.errno(state);
  }

  /**
   * Makes further reads and writes bypass the page cache (O_DIRECT).
   *
   * @throws PosixException if the file system does not support direct I/O
   */
  public void setDirect() throws PosixException {
    checked("fcntl", (int) LibC.FCNTL.call(state, descriptor, SET_FLAGS, OpenFlag.DIRECT.bits()));
  }

  public FileStatus status() throws PosixException {
    return FileStatus.ofDescriptor(descriptor, name);
  }

  /**
   * Returns the size of the block device in bytes.
   *
   * @throws PosixException if this is not a block device
   */
  public long deviceBytes() throws PosixException {
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment size = arena.allocate(JAVA_LONG);
      checked("ioctl", (int) LibC.IOCTL.call(state, descriptor, GET_DEVICE_SIZE, size.address()));
      return size.get(JAVA_LONG, 0);
    }
  }

  /** Returns the size in bytes of the file system that holds this file. */
  public long fileSystemBytes() throws PosixException {
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment statvfs = arena.allocate(256, 8);
      checked("statvfs", (int) LibC.FSTATVFS.call(state, descriptor, statvfs.address()));
      return statvfs.getAtIndex(JAVA_LONG, 1) * statvfs.getAtIndex(JAVA_LONG, 2);
    }
  }

  int descriptor() {
    return descriptor;
  }

  /** Returns the name that the file was opened with. */
  public String name() {
    return name;
  }

  /**
   * Closes the file if it is still open. Errors are ignored because all important data was synced
   * earlier.
   */
  @Override
  public synchronized void close() {
    if (closed) {
      return;
    }
    closed = true;
    PosixDirectory.closeDescriptor(descriptor);
  }

  /**
   * Checks the result of a C function that returns an int. The caller must cast the result to int
   * first, because such a function leaves the upper half of the 64-bit register undefined.
   */
  private void checked(String call, int result) throws PosixException {
    checked(call, (long) result);
  }

  private long checked(String call, long result) throws PosixException {
    if (result >= 0) {
      return result;
    }
    throw failure(call);
  }

  private PosixException failure(String call) {
    return new PosixException(call, name, LibC.errno(state));
  }

  /**
   * Describes the write that has just failed. If the JVM has overwritten errno, this repeats the
   * write with a call that saves errno.
   */
  private PosixException writeFailure(MemorySegment buffer, long length) {
    int errno = LibC.Measured.errnoNow();
    if (!Errno.canComeFromADisk(errno)
        && LibC.WRITE.call(state, descriptor, buffer.address(), length) < 0) {
      return failure("write");
    }
    return new PosixException("write", name, errno);
  }
}
