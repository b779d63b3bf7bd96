package io.baton.jepsen.shim;

/**
 * Thrown if the {@link Shim} cannot be built on this machine. The message gives the reason for the
 * report.
 */
public final class ShimUnavailableException extends Exception {
  ShimUnavailableException(String reason) {
    super(reason);
  }
}
