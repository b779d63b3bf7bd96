package io.baton.jepsen.environment;

import io.baton.testing.Release;
import java.util.Optional;

/**
 * The processes of a run that have the previous release.
 *
 * @param oldAgents whether every fourth member has the agent of that release
 * @param oldCoordinators the number of coordinators, from n2 on, that have it
 */
public record Versions(boolean oldAgents, int oldCoordinators) {
  /** Only the current version. */
  public static final Versions CURRENT = new Versions(false, 0);

  /** The release whose programs must work beside the current ones. */
  public static final Release PREVIOUS = Release.V0_6_0;

  /** Returns whether the previous release is needed, but not built. */
  public boolean lacksRelease() {
    return !equals(CURRENT) && !PREVIOUS.isMet();
  }

  /** Returns the release of the member with this number, from 1, unless it is the current one. */
  Optional<Release> ofMember(int number) {
    return oldAgents && number % 4 == 1 ? Optional.of(PREVIOUS) : Optional.empty();
  }
}
