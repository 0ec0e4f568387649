#!/usr/bin/python3
"""A FUSE file system that mirrors a directory and injects disk faults: faultydisk.py DIRECTORY MOUNTPOINT CONTROL

The file CONTROL names the fault. "stall": modifications block until CONTROL changes. "slow": fsync takes 0.3 s longer.
"broken": modifications fail with an I/O error. "readonly": they fail with EROFS. "full": nothing more can be written,
and no byte is free. If CONTROL is missing or has any other word, there is no fault. Reading always works. Exits when
its parent process does.

Needs fusepy (Debian: python3-fusepy), /dev/fuse and root.
"""
import errno
import os
import subprocess
import sys
import threading
import time

import fusepy as fuse

REFUSALS = {"broken": errno.EIO, "readonly": errno.EROFS, "full": errno.ENOSPC}
STAT = "st_atime st_ctime st_gid st_mode st_mtime st_nlink st_size st_uid st_blocks".split()
STATFS = "f_bavail f_bfree f_blocks f_bsize f_favail f_ffree f_files f_flag f_frsize f_namemax".split()


class FaultyDisk(fuse.Operations):
    def __init__(self, root, control):
        self.root = root
        self.control = control

    def state(self):
        try:
            with open(self.control) as file:
                return file.read().strip()
        except FileNotFoundError:
            return "good"

    def change(self):
        while self.state() == "stall":
            time.sleep(0.02)
        refusal = REFUSALS.get(self.state())
        if refusal:
            raise fuse.FuseOSError(refusal)

    def remove(self):
        if self.state() != "full":
            self.change()

    def path(self, path):
        return self.root + path

    def access(self, path, mode):
        if mode & os.W_OK and self.state() == "readonly":
            raise fuse.FuseOSError(errno.EROFS)
        if not os.access(self.path(path), mode):
            raise fuse.FuseOSError(errno.EACCES)

    def getattr(self, path, fh=None):
        found = os.lstat(self.path(path))
        return {name: getattr(found, name) for name in STAT}

    def readdir(self, path, fh):
        return [".", ".."] + os.listdir(self.path(path))

    def statfs(self, path):
        found = os.statvfs(self.path(path))
        values = {name: getattr(found, name) for name in STATFS}
        if self.state() == "full":
            values["f_bavail"] = values["f_bfree"] = 0
        return values

    def open(self, path, flags):
        if flags & (os.O_WRONLY | os.O_RDWR) and self.state() == "readonly":
            raise fuse.FuseOSError(errno.EROFS)
        return os.open(self.path(path), flags)

    def create(self, path, mode, fi=None):
        self.change()
        return os.open(self.path(path), os.O_RDWR | os.O_CREAT, mode)

    def read(self, path, length, offset, fh):
        return os.pread(fh, length, offset)

    def write(self, path, data, offset, fh):
        self.change()
        return os.pwrite(fh, data, offset)

    def truncate(self, path, length, fh=None):
        self.change()
        os.truncate(self.path(path), length)

    def fsync(self, path, datasync, fh):
        self.change()
        if self.state() == "slow":
            time.sleep(0.3)
        os.fsync(fh)

    def fsyncdir(self, path, datasync, fh):
        self.change()

    def release(self, path, fh):
        os.close(fh)

    def mkdir(self, path, mode):
        self.change()
        os.mkdir(self.path(path), mode)

    def rmdir(self, path):
        self.remove()
        os.rmdir(self.path(path))

    def unlink(self, path):
        self.remove()
        os.unlink(self.path(path))

    def rename(self, old, new):
        self.change()
        os.rename(self.path(old), self.path(new))

    def chmod(self, path, mode):
        self.change()
        os.chmod(self.path(path), mode)

    def utimens(self, path, times=None):
        self.change()
        os.utime(self.path(path), times)


def end_with(parent, mount_point):
    while os.getppid() == parent:
        time.sleep(0.5)
    subprocess.run(["umount", "-l", mount_point])
    os._exit(1)


folder, mount_point, control = sys.argv[1:]
threading.Thread(target=end_with, args=(os.getppid(), mount_point), daemon=True).start()
fuse.FUSE(FaultyDisk(folder, control), mount_point, foreground=True)
