package io.baton.coordinator.state.command;

import io.baton.coordinator.state.model.Actor;
import org.jspecify.annotations.Nullable;

/** A command with who asked for it. Only commands that must not run twice carry an id. */
public record CommandRequest(@Nullable RequestId id, Actor actor, Command command) {
  /** A command that may be repeated without harm. */
  public static CommandRequest of(Command command) {
    return new CommandRequest(null, Actor.SYSTEM, command);
  }
}
