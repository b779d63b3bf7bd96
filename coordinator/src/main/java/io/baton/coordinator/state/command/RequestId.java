package io.baton.coordinator.state.command;

/**
 * Names a command across its retries.
 *
 * @param client one per client process
 * @param sequence grows with each command of the client; a retry keeps it
 * @param baseRevision a revision of the cluster from before the first try
 * @param answeredBelow the client tries no command below it again; 0: it doesn't say
 */
public record RequestId(String client, long sequence, long baseRevision, long answeredBelow) {
  /** Of a client that doesn't say which answers it has. */
  public RequestId(String client, long sequence, long baseRevision) {
    this(client, sequence, baseRevision, 0);
  }
}
