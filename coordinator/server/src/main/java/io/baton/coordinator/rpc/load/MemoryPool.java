package io.baton.coordinator.rpc.load;

/**
 * An amount of memory that connections share. A connection gets more only while it holds less than
 * is free. One connection thus takes about half at most, and a second one half of the rest, so a
 * client that needs little is served beside those that take all they can. Thread-safe.
 */
final class MemoryPool {
  private long freeBytes;

  MemoryPool(long bytes) {
    this.freeBytes = bytes;
  }

  /** Returns the share of a new connection. */
  Share newShare() {
    return new Share();
  }

  /** What one connection holds. */
  final class Share {
    private long heldBytes;

    /** The amount itself is not compared, so that a message of any size passes an unused pool. */
    boolean tryAcquire(long bytes) {
      synchronized (MemoryPool.this) {
        if (heldBytes >= freeBytes) {
          return false;
        }
        heldBytes += bytes;
        freeBytes -= bytes;
        return true;
      }
    }

    void release(long bytes) {
      synchronized (MemoryPool.this) {
        heldBytes -= bytes;
        freeBytes += bytes;
      }
    }
  }
}
