package io.baton.agent;

/**
 * Thrown if a lease is not currently valid. The caller must not perform the action that the lease
 * was meant to protect.
 */
public final class NotActiveException extends RuntimeException implements Reportable {
  private final boolean unconfirmed;

  /**
   * Creates an exception for a lease that is not valid.
   *
   * @param group the lease's group
   * @param slot the lease's slot
   * @param epoch the lease's epoch, or 0 if the member has no lease for the slot
   */
  public NotActiveException(String group, int slot, long epoch) {
    this("not active", group, slot, epoch, false);
  }

  private NotActiveException(
      String problem, String group, int slot, long epoch, boolean unconfirmed) {
    super(problem + ": group " + group + ", slot " + slot + ", epoch " + epoch);
    this.unconfirmed = unconfirmed;
  }

  /**
   * Creates an exception for a lease that no coordinator has confirmed in time, but that is still
   * {@linkplain Lease#isHeld held}.
   */
  public static NotActiveException unconfirmed(String group, int slot, long epoch) {
    return new NotActiveException("not confirmed in time", group, slot, epoch, true);
  }

  /**
   * Returns whether the lease is unconfirmed but still {@linkplain Lease#isHeld held}. If so, the
   * service may continue to work for as long as its fenced resource accepts the lease's epoch.
   */
  public boolean isUnconfirmed() {
    return unconfirmed;
  }
}
