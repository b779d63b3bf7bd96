package io.baton.agent.internal.port;

import java.util.function.Consumer;

/**
 * Warns when a member begins and ceases to work on its peers' promises. It uses the logger for
 * outages, which {@code baton run} shows although it hides the agent's other lines. Called under
 * the agent's lock.
 */
public final class PromisesLog {
  private final String group;
  private final Consumer<String> warning;
  private boolean onPromises;

  public PromisesLog(String group, Consumer<String> warning) {
    this.group = group;
    this.warning = warning;
  }

  public void update(boolean now) {
    if (now != onPromises) {
      onPromises = now;
      warning.accept(
          "group="
              + group
              + (now
                  ? " is working on its peers' promises; it stops if a peer fails before the coordinators confirm its lease"
                  : " no longer works on its peers' promises"));
    }
  }
}
