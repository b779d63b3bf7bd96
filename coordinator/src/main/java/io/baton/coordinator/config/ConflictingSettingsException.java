package io.baton.coordinator.config;

import java.util.List;

/**
 * Values that are fine one by one and don't go together; names the keys, the first to blame first.
 */
final class ConflictingSettingsException extends IllegalArgumentException {
  private final transient List<String> keys;

  ConflictingSettingsException(String message, String... keys) {
    super(message);
    this.keys = List.of(keys);
  }

  List<String> keys() {
    return keys;
  }
}
