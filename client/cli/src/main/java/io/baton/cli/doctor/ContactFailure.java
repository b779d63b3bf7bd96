package io.baton.cli.doctor;

/**
 * Why a call was not answered.
 *
 * @param text in the words of the system, or of the coordinator
 */
public record ContactFailure(Kind kind, String text) {
  /** How far the call came. */
  public enum Kind {
    /** The host's name does not resolve. */
    UNKNOWN_HOST,
    /** No connection was taken. */
    CLOSED,
    /** Nothing came back in time. */
    SILENT,
    /** What answers does not know the call: it is older, or no coordinator's API. */
    UNKNOWN_CALL,
    /** This command speaks TLS, and the port does not. */
    PLAINTEXT,
    /** This command does not accept the port's certificate. */
    DISTRUSTED,
    /** The coordinator does not accept this command's certificate or token, or misses one. */
    UNPROVEN,
    /** The role is not enough. */
    DENIED,
    /** The coordinator does not serve yet. */
    STARTING,
    /** The coordinator has too much to do, or too many connections from here. */
    BUSY
  }

  /** Whether nothing suggests that a coordinator runs there. */
  boolean isAbsence() {
    return switch (kind) {
      case UNKNOWN_HOST, CLOSED, SILENT, UNKNOWN_CALL -> true;
      case PLAINTEXT, DISTRUSTED, UNPROVEN, DENIED, STARTING, BUSY -> false;
    };
  }
}
