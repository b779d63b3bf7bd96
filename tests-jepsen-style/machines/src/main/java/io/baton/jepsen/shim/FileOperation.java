package io.baton.jepsen.shim;

/** A kind of file operation that can be stalled or failed. The codes must match {@code shim.c}. */
public enum FileOperation {
  WRITE(1),
  SYNC(2),
  TRUNCATE(3),
  RENAME(4),
  DELETE(5);

  private final int code;

  FileOperation(int code) {
    this.code = code;
  }

  int code() {
    return code;
  }
}
