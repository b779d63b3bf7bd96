package io.baton.coordinator.rpc.auth;

import io.baton.proto.v1.SessionServiceGrpc;
import io.baton.tls.Dialer;
import io.grpc.Metadata;

/**
 * What distinguishes an agent's session stream or leader watch from other calls of the same client.
 *
 * @param process the value of {@link Dialer#PROCESS}, or an empty string if the agent sends none
 * @param startedMillis the wall-clock time of the call
 * @param hasUnusableFiles whether the agent cannot reload its credentials
 */
public record AgentCall(String process, long startedMillis, boolean hasUnusableFiles) {
  /** The value for any other call. */
  public static final AgentCall NONE = new AgentCall("", 0, false);

  static final String SESSION = SessionServiceGrpc.getSessionMethod().getFullMethodName();
  static final String WATCH = SessionServiceGrpc.getWatchLeaderMethod().getFullMethodName();

  private static final int MIN_PROCESS_CHARS = 32;
  private static final int MAX_PROCESS_CHARS = 64;

  static AgentCall of(String method, Metadata headers) {
    if (!method.equals(SESSION) && !method.equals(WATCH)) {
      return NONE;
    }
    String process = headers.get(Dialer.PROCESS);
    boolean valid =
        process != null
            && process.length() >= MIN_PROCESS_CHARS
            && process.length() <= MAX_PROCESS_CHARS;
    return new AgentCall(
        process != null && valid ? process : "",
        System.currentTimeMillis(),
        headers.containsKey(Dialer.UNUSABLE_FILES));
  }
}
