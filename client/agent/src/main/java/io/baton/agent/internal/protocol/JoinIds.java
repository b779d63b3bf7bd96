package io.baton.agent.internal.protocol;

/** Generates join ids that are unique across all groups of an agent. */
final class JoinIds {
  private long last;

  long next() {
    return ++last;
  }
}
