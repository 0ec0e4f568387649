/*
 * slow-disk MICROSECONDS FILE: covers FILE with a FUSE file of the same content, whose fsync takes this long and syncs
 * nothing. A loop device on it is a disk with that flush latency for every program and every way to sync.
 */
#define FUSE_USE_VERSION 31
#include <err.h>
#include <errno.h>
#include <fuse3/fuse.h>
#include <stdlib.h>
#include <sys/prctl.h>
#include <unistd.h>

static int image;
static useconds_t latency;

static int result(ssize_t count) { return count < 0 ? -errno : (int)count; }

static int attributes(const char *path, struct stat *status, struct fuse_file_info *file) {
  return result(fstat(image, status));
}

static int open_image(const char *path, struct fuse_file_info *file) {
  file->direct_io = 1;
  return 0;
}

static int read_image(const char *path, char *bytes, size_t size, off_t offset, struct fuse_file_info *file) {
  return result(pread(image, bytes, size, offset));
}

static int write_image(const char *path, const char *bytes, size_t size, off_t offset, struct fuse_file_info *file) {
  return result(pwrite(image, bytes, size, offset));
}

static int sync_image(const char *path, int is_data_only, struct fuse_file_info *file) {
  return result(usleep(latency));
}

int main(int count, char *arguments[]) {
  if (count != 3) errx(2, "usage: slow-disk MICROSECONDS FILE");
  latency = (useconds_t)strtoul(arguments[1], NULL, 10);
  image = open(arguments[2], O_RDWR);
  if (image < 0) err(1, "%s", arguments[2]);
  prctl(PR_SET_TIMERSLACK, 1);
  const struct fuse_operations operations = {
      .getattr = attributes, .open = open_image, .read = read_image, .write = write_image, .fsync = sync_image};
  char *options[] = {arguments[0], "-f", "-s", arguments[2]};
  return fuse_main(4, options, &operations, NULL);
}
