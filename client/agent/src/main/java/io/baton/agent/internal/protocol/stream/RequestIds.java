package io.baton.agent.internal.protocol.stream;

/**
 * Numbers an agent's requests for joins and promises, so that a late response is never taken for
 * that of another request, even if the agent has left and joined the group meanwhile.
 */
public final class RequestIds {
  private long last;

  public long next() {
    return ++last;
  }
}
