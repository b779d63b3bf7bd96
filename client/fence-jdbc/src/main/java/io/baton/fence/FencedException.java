package io.baton.fence;

/**
 * Thrown when a fence refuses an epoch, usually because a newer one has superseded it. The caller
 * must roll back and stop its work. The exception is unchecked, so that frameworks roll back.
 */
public final class FencedException extends RuntimeException {
  private static final long serialVersionUID = 1;

  private final String resource;
  private final long epoch;
  private final long newest;

  /** Creates the exception for a refused epoch, and the newest epoch that the fence has seen. */
  public FencedException(String resource, long epoch, long newest) {
    this(
        resource,
        epoch,
        newest,
        epoch == newest ? "belongs to another holder" : "was superseded by epoch " + newest);
  }

  FencedException(String resource, long epoch, long newest, String reason) {
    super("epoch " + epoch + " of " + resource + " " + reason);
    this.resource = resource;
    this.epoch = epoch;
    this.newest = newest;
  }

  /** Returns the name of the fenced resource. */
  public String resource() {
    return resource;
  }

  /** Returns the epoch that was refused. */
  public long epoch() {
    return epoch;
  }

  /**
   * Returns the newest epoch that the fence has seen. It equals {@link #epoch} if another holder
   * has that epoch, and is smaller if an {@link EpochGate} rejected the epoch as too high or
   * unverified.
   */
  public long newest() {
    return newest;
  }
}
