package io.baton.spring.internal;

import io.baton.agent.runtime.BackgroundLog;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Calls application code whose failure must not prevent the calls after it. */
public final class SafeCallbacks {
  private static final Logger LOG = LoggerFactory.getLogger(SafeCallbacks.class);

  private SafeCallbacks() {}

  /** Returns whether the callback succeeded. */
  public static boolean runAndLogFailure(Runnable callback) {
    try {
      callback.run();
      return true;
    } catch (RuntimeException e) {
      BackgroundLog.submit(
          () -> LOG.error("An application callback failed during a role change", e));
      return false;
    }
  }
}
