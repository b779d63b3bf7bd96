package io.baton.tls;

import java.util.Optional;

/**
 * Limits the number of open connections.
 *
 * @deprecated use {@link ConnectionLimiter}
 */
@Deprecated
public final class Crowd<C> {
  private final ConnectionLimiter<C> limiter;

  /** Creates a limiter with a limit for each address and one for all of them. */
  public Crowd(int maxPerAddress, int maxTotal) {
    limiter = new ConnectionLimiter<>(maxPerAddress, maxTotal);
  }

  /** See {@link ConnectionLimiter#enter}. */
  public synchronized Optional<C> enter(String address, C connection) {
    return limiter.enter(address, connection);
  }

  /** See {@link ConnectionLimiter#leave}. */
  public synchronized boolean leave(String address, C connection) {
    return limiter.leave(address, connection);
  }
}
