package io.baton.agent.internal.protocol;

/** The two calls a listener gets. */
public enum CallbackType {
  ON_ACTIVE,
  ON_PASSIVE
}
