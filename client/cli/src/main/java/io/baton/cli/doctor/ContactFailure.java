package io.baton.cli.doctor;

/**
 * The reason why a call to a coordinator failed.
 *
 * @param text the error message from the operating system or the coordinator
 */
public record ContactFailure(Kind kind, String text) {
  /** The stage at which the call failed. */
  public enum Kind {
    /** The host name does not resolve. */
    UNKNOWN_HOST,
    /** The connection was refused or closed. */
    CLOSED,
    /** The call timed out. */
    SILENT,
    /** The server does not implement the call, so this is not a coordinator's API port. */
    UNKNOWN_CALL,
    /** The CLI uses TLS, but the port does not. */
    PLAINTEXT,
    /** The CLI rejected the server's certificate. */
    DISTRUSTED,
    /**
     * Authentication failed: the CLI's certificate or token is missing, or the coordinator rejected
     * it.
     */
    UNPROVEN,
    /** Authorization failed: the caller's role does not permit the call. */
    DENIED,
    /** The coordinator is not serving requests yet. */
    STARTING,
    /** The coordinator is overloaded, or has too many connections from this machine. */
    BUSY
  }

  /** Returns whether the failure gives no sign of a coordinator at the address. */
  boolean indicatesNoCoordinator() {
    return switch (kind) {
      case UNKNOWN_HOST, CLOSED, SILENT, UNKNOWN_CALL -> true;
      case PLAINTEXT, DISTRUSTED, UNPROVEN, DENIED, STARTING, BUSY -> false;
    };
  }
}
