package io.baton.health;

import io.baton.proto.v1.Actor;
import io.baton.proto.v1.Noted;

/** Says who caused a condition, and why. */
public final class ActorText {

  private ActorText() {}

  /** Returns a suffix such as {@code " by alice (kernel upgrade)"}, or an empty string. */
  public static String suffix(Noted noted) {
    Actor actor = noted.getActor();
    String reason = actor.getReason().isEmpty() ? "" : " (" + actor.getReason() + ")";
    return (actor.getName().isEmpty() ? "" : " by " + actor.getName()) + reason;
  }
}
