package io.baton.agent.internal.protocol;

/** The two callbacks of a listener. */
public enum CallbackType {
  ON_ACTIVE,
  ON_PASSIVE
}
