package io.baton.coordinator.logs;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.jul.LevelChangePropagator;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.Appender;
import ch.qos.logback.core.OutputStreamAppender;
import ch.qos.logback.core.spi.AppenderAttachable;
import java.util.List;
import org.slf4j.LoggerFactory;

/** Applies a coordinator's log settings on top of logback's own configuration file. */
public final class LogSetup {
  /** The loggers that, below INFO, log every network frame, including clients' tokens. */
  private static final List<String> FRAME_LOGGERS =
      List.of("io.grpc.netty", "org.apache.ratis.thirdparty.io.grpc.netty");

  private LogSetup() {}

  /** Applies the settings. Must be called before the first line is logged. */
  public static LogLevelController apply(LoggerContext logback, LogConfig config) {
    pin(logback, "audit", Level.INFO);
    FRAME_LOGGERS.forEach(name -> pin(logback, name, Level.WARN));
    ReplicationWarningFilter repetitions = new ReplicationWarningFilter(System::nanoTime);
    repetitions.start();
    logback.addTurboFilter(repetitions);
    LevelChangePropagator toJdk = new LevelChangePropagator();
    toJdk.setContext(logback);
    toJdk.start();
    logback.addListener(toJdk);
    if (config.json()) {
      logback.getLoggerList().forEach(LogSetup::useJsonEncoder);
    }
    return new LogLevelController(logback, config.levels());
  }

  /**
   * Fixes a logger's level, so that it does not inherit a component's level. A level set in a
   * custom logback file takes precedence.
   */
  private static void pin(LoggerContext logback, String name, Level level) {
    Logger logger = logback.getLogger(name);
    if (logger.getLevel() == null) {
      logger.setLevel(level);
    }
  }

  @SuppressWarnings("unchecked") // a wrapping appender passes on the event type that it receives
  private static void useJsonEncoder(AppenderAttachable<ILoggingEvent> appenders) {
    for (var each = appenders.iteratorForAppenders(); each.hasNext(); ) {
      Appender<ILoggingEvent> appender = each.next();
      if (appender instanceof OutputStreamAppender<ILoggingEvent> stream) {
        stream.setEncoder(new JsonLogEncoder());
      } else if (appender instanceof AppenderAttachable<?> nested) {
        useJsonEncoder((AppenderAttachable<ILoggingEvent>) nested);
      }
    }
  }

  /** Flushes and stops the logging system. Later log messages are dropped. */
  public static void flush() {
    if (LoggerFactory.getILoggerFactory() instanceof LoggerContext logback) {
      logback.stop();
    }
  }
}
