/*
 * Simulates a disk with limited throughput and a volatile write cache, as one FUSE file for a loop device.
 * All writers share the throughput. A blkio limit can't do that, because cgroup v1 applies it to each cgroup separately.
 *
 *   disk BACKING_FILE SETTINGS_FILE MOUNT_FILE
 *
 * SETTINGS_FILE holds two integers that may change at any time: the throughput in MB/s (0 for unlimited), and the extra
 * latency of each flush in milliseconds. The disk serves one request at a time. A write waits only when the cache is
 * full, and a flush waits until the cache is empty.
 */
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
static unsigned megabytes_per_second, flush_millis;
static double cached_bytes;

/* Removes from the cache what the disk has stored since the previous call. */
static void drain(void) {
  static struct timespec previous;
  struct timespec now;
  clock_gettime(CLOCK_MONOTONIC, &now);
  double elapsed = (now.tv_sec - previous.tv_sec) + (now.tv_nsec - previous.tv_nsec) / 1e9;
  previous = now;

  char text[32] = "";
  if (pread(settings, text, sizeof text - 1, 0) > 0) sscanf(text, "%u %u", &megabytes_per_second, &flush_millis);
  cached_bytes -= elapsed * megabytes_per_second * 1e6;
  if (cached_bytes < 0 || megabytes_per_second == 0) cached_bytes = 0;
}

static void wait_until_cache_holds(double bytes) {
  drain();
  /* Bytes divided by MB/s are microseconds. */
  if (cached_bytes > bytes) usleep((cached_bytes - bytes) / megabytes_per_second);
  drain();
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
  struct fuse_bufvec range = FUSE_BUFVEC_INIT(size);
  range.buf[0] = (struct fuse_buf){.size = size, .flags = FUSE_BUF_IS_FD | FUSE_BUF_FD_SEEK, .fd = backing, .pos = offset};
  fuse_reply_data(request, &range, FUSE_BUF_NO_SPLICE);
}

static void on_write(
    fuse_req_t request, fuse_ino_t inode, const char *data, size_t size, off_t offset, struct fuse_file_info *file) {
  wait_until_cache_holds(CACHE_BYTES - size);
  cached_bytes += size;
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

int main(int argc, char **argv) {
  if (argc != 4) errx(2, "usage: disk BACKING_FILE SETTINGS_FILE MOUNT_FILE");
  if ((backing = open(argv[1], O_RDWR)) < 0) err(1, "%s", argv[1]);
  if ((settings = open(argv[2], O_RDONLY)) < 0) err(1, "%s", argv[2]);
  const struct fuse_lowlevel_ops handlers = {
      .getattr = on_getattr, .open = on_open, .read = on_read, .write = on_write, .fsync = on_fsync};
  struct fuse_args args = FUSE_ARGS_INIT(1, argv);
  struct fuse_session *session = fuse_session_new(&args, &handlers, sizeof handlers, NULL);
  if (session == NULL || fuse_session_mount(session, argv[3]) != 0) return 1;
  return fuse_session_loop(session) != 0;
}
