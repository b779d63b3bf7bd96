package io.baton.coordinator.logs;

import java.util.Locale;

/** A part of a coordinator that has a log level of its own. */
public enum LogComponent {
  BATON(org.slf4j.Logger.ROOT_LOGGER_NAME),
  RAFT("org.apache.ratis"),
  GRPC("io.grpc");

  private final String logger;

  LogComponent(String logger) {
    this.logger = logger;
  }

  String logger() {
    return logger;
  }

  /** As people write it. */
  String word() {
    return name().toLowerCase(Locale.ROOT);
  }
}
