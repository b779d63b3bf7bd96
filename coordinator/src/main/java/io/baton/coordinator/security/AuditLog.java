package io.baton.coordinator.security;

import io.baton.tls.Audit;
import org.slf4j.LoggerFactory;

/** Where a coordinator's audit lines go: to the logger {@code audit}. */
public final class AuditLog {
  private AuditLog() {}

  /** Each port has its own, so that a flood at one hides nothing at another. */
  public static Audit open() {
    return new Audit(LoggerFactory.getLogger("audit")::info);
  }
}
