/*
 * Simulates a disk with limited throughput and a volatile write cache, as one FUSE file for a loop device.
 * All writers share the throughput. A blkio limit can't do that, because cgroup v1 applies it to each cgroup separately.
 *
 *   disk BACKING_FILE SETTINGS_FILE MOUNT_FILE
 *
 * SETTINGS_FILE holds two integers that may change at any time: the throughput in MB/s (0 for unlimited), and the extra
 * latency of each flush in milliseconds. The disk serves one request at a time. A write waits only when the cache is
 * full, and a flush waits until the cache is empty.
 *
 * Up to eight more integers may follow, where 0 means none: the mean microseconds per write (each takes half to one and a
 * half times that), a cap in writes per second, a cap in kB/s, burst credits in writes, a stall of so many
 * milliseconds every so many seconds, and the milliseconds for each read and for each discard.
 */
#define _GNU_SOURCE
#define FUSE_USE_VERSION 34
#include <err.h>
#include <errno.h>
#include <fcntl.h>
#include <fuse_lowlevel.h>
#include <stdio.h>
#include <stdlib.h>
#include <time.h>
#include <unistd.h>

#define CACHE_BYTES 32e6

static int backing, settings;
static unsigned megabytes_per_second, flush_millis, read_millis, discard_millis;
static unsigned write_micros, capped_writes, capped_kilobytes, credits, stall_millis, stall_period;
static double cached_bytes;
/* The seconds of work that the caps have yet to allow, and the seconds since the last stall. */
static double debt, since_stall;

/* Removes from the cache what the disk has stored since the previous call. */
static void drain(void) {
  static struct timespec previous;
  struct timespec now;
  clock_gettime(CLOCK_MONOTONIC, &now);
  double elapsed = (now.tv_sec - previous.tv_sec) + (now.tv_nsec - previous.tv_nsec) / 1e9;
  previous = now;

  char text[96] = "";
  if (pread(settings, text, sizeof text - 1, 0) > 0)
    sscanf(text, "%u %u %u %u %u %u %u %u %u %u", &megabytes_per_second, &flush_millis, &write_micros, &capped_writes,
           &capped_kilobytes, &credits, &stall_millis, &stall_period, &read_millis, &discard_millis);
  debt = debt > elapsed ? debt - elapsed : 0;
  since_stall = stall_period ? since_stall + elapsed : 0;
  cached_bytes -= elapsed * megabytes_per_second * 1e6;
  if (cached_bytes < 0 || megabytes_per_second == 0) cached_bytes = 0;
}

static void wait_until_cache_holds(double bytes) {
  drain();
  /* Bytes divided by MB/s are microseconds. */
  if (cached_bytes > bytes) usleep((cached_bytes - bytes) / megabytes_per_second);
  drain();
}

static void delay_write(size_t size) {
  if (capped_writes) debt += 1.0 / capped_writes;
  if (capped_kilobytes) debt += size / 1e3 / capped_kilobytes;
  double allowance = 0.1 + (capped_writes ? (double)credits / capped_writes : 0);
  double micros = write_micros * (0.5 + drand48());
  if (debt > allowance) micros += (debt - allowance) * 1e6;
  if (since_stall > stall_period) {
    since_stall = 0;
    micros += stall_millis * 1e3;
  }
  if (micros > 0) usleep(micros);
}

static void on_getattr(fuse_req_t request, fuse_ino_t inode, struct fuse_file_info *file) {
  struct stat attributes;
  if (fstat(backing, &attributes) == 0) fuse_reply_attr(request, &attributes, 3600);
  else fuse_reply_err(request, errno);
}

static void on_open(fuse_req_t request, fuse_ino_t inode, struct fuse_file_info *file) {
  file->direct_io = 1;
  fuse_reply_open(request, file);
}

static void on_read(fuse_req_t request, fuse_ino_t inode, size_t size, off_t offset, struct fuse_file_info *file) {
  drain();
  if (read_millis) usleep(read_millis * 1000);
  struct fuse_bufvec range = FUSE_BUFVEC_INIT(size);
  range.buf[0] = (struct fuse_buf){.size = size, .flags = FUSE_BUF_IS_FD | FUSE_BUF_FD_SEEK, .fd = backing, .pos = offset};
  fuse_reply_data(request, &range, FUSE_BUF_NO_SPLICE);
}

static void on_write(
    fuse_req_t request, fuse_ino_t inode, const char *data, size_t size, off_t offset, struct fuse_file_info *file) {
  wait_until_cache_holds(CACHE_BYTES - size);
  cached_bytes += size;
  delay_write(size);
  ssize_t written = pwrite(backing, data, size, offset);
  if (written >= 0) fuse_reply_write(request, written);
  else fuse_reply_err(request, errno);
}

static void on_fsync(fuse_req_t request, fuse_ino_t inode, int data_only, struct fuse_file_info *file) {
  wait_until_cache_holds(0);
  /* Reads the settings again every second, so that a flush that hangs can be ended. */
  for (unsigned waited = 0; waited < flush_millis; waited += 1000) {
    usleep((flush_millis - waited < 1000 ? flush_millis - waited : 1000) * 1000);
    drain();
  }
  fuse_reply_err(request, 0);
}

/* A loop device turns a discard into a hole. */
static void on_fallocate(fuse_req_t request, fuse_ino_t inode, int mode, off_t offset, off_t size, struct fuse_file_info *file) {
  drain();
  usleep(discard_millis * 1000);
  fuse_reply_err(request, fallocate(backing, mode, offset, size) == 0 ? 0 : errno);
}

int main(int argc, char **argv) {
  if (argc != 4) errx(2, "usage: disk BACKING_FILE SETTINGS_FILE MOUNT_FILE");
  if ((backing = open(argv[1], O_RDWR)) < 0) err(1, "%s", argv[1]);
  if ((settings = open(argv[2], O_RDONLY)) < 0) err(1, "%s", argv[2]);
  const struct fuse_lowlevel_ops handlers = {
      .getattr = on_getattr, .open = on_open, .read = on_read, .write = on_write, .fsync = on_fsync,
      .fallocate = on_fallocate};
  struct fuse_args args = FUSE_ARGS_INIT(1, argv);
  struct fuse_session *session = fuse_session_new(&args, &handlers, sizeof handlers, NULL);
  if (session == NULL || fuse_session_mount(session, argv[3]) != 0) return 1;
  return fuse_session_loop(session) != 0;
}
