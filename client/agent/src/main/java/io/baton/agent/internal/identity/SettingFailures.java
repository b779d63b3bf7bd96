package io.baton.agent.internal.identity;

import io.baton.agent.InvalidSettingException;
import java.io.IOException;
import java.io.UncheckedIOException;

/**
 * Creates the exceptions for a directory or a port that a setting names, but that cannot be used.
 * Their types are released, so each names the setting in a suppressed {@link
 * InvalidSettingException}.
 */
public final class SettingFailures {
  private SettingFailures() {}

  public static UncheckedIOException ioError(String setting, String reason, IOException cause) {
    return naming(setting, reason, new UncheckedIOException(setting + ": " + reason, cause));
  }

  static IllegalStateException inUse(String setting, String reason) {
    return naming(setting, reason, new IllegalStateException(setting + ": " + reason));
  }

  private static <T extends RuntimeException> T naming(String setting, String reason, T failure) {
    failure.addSuppressed(new InvalidSettingException(setting, reason));
    return failure;
  }
}
