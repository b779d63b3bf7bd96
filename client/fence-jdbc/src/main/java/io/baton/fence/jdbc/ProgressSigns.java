package io.baton.fence.jdbc;

import io.baton.agent.health.Work;

/** Tells the agent that a fenced transaction has got through, which is a sign of progress. */
final class ProgressSigns {
  /** The fence also works without the agent, and with one that does not watch work. */
  private static final boolean HAS_AGENT = tryToGive();

  private ProgressSigns() {}

  static void give() {
    if (HAS_AGENT) {
      Work.progress();
    }
  }

  private static boolean tryToGive() {
    try {
      Work.progress();
      return true;
    } catch (LinkageError e) {
      return false;
    }
  }
}
