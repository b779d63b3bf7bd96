package io.baton.agent.health;

/**
 * A health check. {@link Checks} provides the common ones. Register a check with {@link
 * io.baton.agent.AgentBuilder#check(String, Check)}.
 */
@FunctionalInterface
public interface Check {
  /**
   * Runs the check once, and returns normally if it passes.
   *
   * <p>The call may block. After the check's timeout the agent interrupts it and counts it as
   * failed, whatever its outcome. The agent never runs a check concurrently with itself.
   *
   * @throws Exception if the check fails. Operators see its class and frames, or the message of a
   *     {@link io.baton.agent.ReportableException}
   */
  void run() throws Exception;
}
