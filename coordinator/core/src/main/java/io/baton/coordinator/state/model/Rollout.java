package io.baton.coordinator.state.model;

/** What a group knows about a rollout ID that has had a trial, or is having one. */
public record Rollout(String id, State state) {

  /** The standing of a rollout ID. */
  public enum State {
    /** The trial has not ended. */
    PENDING,
    /** The trial has ended without a confirmed start. */
    FAILED,
    /** A member with this ID has confirmed a start. No later failure changes this. */
    PASSED
  }
}
