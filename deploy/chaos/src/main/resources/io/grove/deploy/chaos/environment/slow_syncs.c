/*
 * A library for LD_PRELOAD that delays fsync, fdatasync, and writes to files that were opened with O_DSYNC or O_SYNC.
 *
 * SLOW_SYNCS_FILE names a file with one native 32-bit integer: the delay of each call in microseconds, or a negative
 * number to block the calls. A change also applies to the calls that are waiting.
 */
#define _GNU_SOURCE
#include <dlfcn.h>
#include <err.h>
#include <errno.h>
#include <fcntl.h>
#include <stdatomic.h>
#include <stdint.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <sys/uio.h>
#include <time.h>
#include <unistd.h>

enum { MICROS = 1000000, POLL_MICROS = 5000 };

static const _Atomic int32_t *setting;

__attribute__((constructor)) static void map_setting(void) {
  const char *path = getenv("SLOW_SYNCS_FILE");
  if (path == NULL) return;
  int file = open(path, O_RDONLY | O_CLOEXEC);
  void *mapped = file < 0 ? MAP_FAILED : mmap(NULL, sizeof *setting, PROT_READ, MAP_SHARED, file, 0);
  /* Running with a fast disk instead would let a test pass without its fault. */
  if (mapped == MAP_FAILED) err(1, "%s", path);
  close(file);
  setting = mapped;
}

static int32_t delay_micros(void) { return setting == NULL ? 0 : atomic_load(setting); }

static int64_t now(void) {
  struct timespec time;
  clock_gettime(CLOCK_MONOTONIC, &time);
  return (int64_t)time.tv_sec * MICROS + time.tv_nsec / 1000;
}

/* The delay comes before the call, so that a process that is killed meanwhile loses the write. */
static void delay_sync(void) {
  int saved = errno;
  int64_t start = now();
  for (int32_t delay; (delay = delay_micros()) != 0;) {
    int64_t left = delay < 0 ? POLL_MICROS : start + delay - now();
    if (left <= 0) break;
    nanosleep(&(struct timespec){.tv_nsec = (left < POLL_MICROS ? left : POLL_MICROS) * 1000}, NULL);
  }
  errno = saved;
}

/* Asking the kernel for the flags avoids tracking every way to open, duplicate and close a file. */
static void delay_write(int file) {
  if (delay_micros() == 0) return;
  int flags = fcntl(file, F_GETFL);
  /* O_SYNC includes the bit of O_DSYNC. */
  if (flags >= 0 && (flags & O_DSYNC) != 0) delay_sync();
}

/* The lookup is lazy, because another library's constructor may write before ours has run. */
#define CALL_NEXT(name, ...)                                 \
  static __typeof__(name) *_Atomic next;                     \
  if (next == NULL) next = dlsym(RTLD_NEXT, #name);          \
  return atomic_load(&next)(__VA_ARGS__)

int fsync(int file) {
  delay_sync();
  CALL_NEXT(fsync, file);
}

int fdatasync(int file) {
  delay_sync();
  CALL_NEXT(fdatasync, file);
}

ssize_t write(int file, const void *bytes, size_t size) {
  delay_write(file);
  CALL_NEXT(write, file, bytes, size);
}

ssize_t writev(int file, const struct iovec *parts, int count) {
  delay_write(file);
  CALL_NEXT(writev, file, parts, count);
}

ssize_t pwrite(int file, const void *bytes, size_t size, off_t offset) {
  delay_write(file);
  CALL_NEXT(pwrite, file, bytes, size, offset);
}

ssize_t pwrite64(int file, const void *bytes, size_t size, off64_t offset) {
  delay_write(file);
  CALL_NEXT(pwrite64, file, bytes, size, offset);
}
