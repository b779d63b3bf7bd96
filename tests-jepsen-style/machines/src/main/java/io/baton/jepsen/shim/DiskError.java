package io.baton.jepsen.shim;

/** The error with which an injected disk failure is reported. */
public enum DiskError {
  /** An I/O error. */
  EIO(5),
  /** The disk is full. */
  ENOSPC(28);

  private final int errno;

  DiskError(int errno) {
    this.errno = errno;
  }

  int errno() {
    return errno;
  }
}
