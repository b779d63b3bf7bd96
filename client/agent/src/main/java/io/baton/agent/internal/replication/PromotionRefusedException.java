package io.baton.agent.internal.replication;

import io.baton.agent.Reportable;

/** The agent's own checks have failed a promotion. */
final class PromotionRefusedException extends IllegalStateException implements Reportable {
  private static final long serialVersionUID = 1;

  PromotionRefusedException(String reason) {
    super(reason);
  }
}
