package io.baton.fence.jdbc;

import io.baton.agent.runtime.BackgroundLog;
import java.lang.System.Logger.Level;

/**
 * Writes the fence's log lines. A claim must not wait for them, so they go through the agent's
 * queue. A program without the agent, as under {@code baton run}, writes them directly.
 */
final class FenceLog {
  private static final System.Logger LOG = System.getLogger(Fence.class.getName());

  private FenceLog() {}

  static void log(Level level, String line) {
    try {
      BackgroundLog.submit(() -> LOG.log(level, line));
    } catch (LinkageError noAgent) {
      LOG.log(level, line);
    }
  }
}
