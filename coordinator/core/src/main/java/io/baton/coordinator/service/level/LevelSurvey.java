package io.baton.coordinator.service.level;

import io.baton.coordinator.state.spec.FeatureLevel;
import java.util.function.Consumer;

/** Asks the voters which feature levels they support. Called on the core thread. */
@FunctionalInterface
public interface LevelSurvey {
  /** The survey of coordinators that share one process, and so run the same version. */
  LevelSurvey SAME_VERSION =
      (voter, reply) -> reply.accept(new LevelSupport(FeatureLevel.LATEST, 0));

  /**
   * Asks one voter, which may be this coordinator. Does not block.
   *
   * @param reply called once, on the core thread, with {@link LevelSupport#NONE} after a timeout
   */
  void ask(String voter, Consumer<LevelSupport> reply);
}
