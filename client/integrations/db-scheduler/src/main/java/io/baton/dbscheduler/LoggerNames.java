package io.baton.dbscheduler;

/** Names the loggers of the classes that had another name in version 0.2.0. */
final class LoggerNames {
  private LoggerNames() {}

  static String of(Class<?> owner, String earlierName) {
    return Boolean.getBoolean("io.baton.legacyLoggerNames")
        ? owner.getPackageName() + "." + earlierName
        : owner.getName();
  }
}
