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

/** Brings logback, as its own file has set it up, in line with a coordinator's configuration. */
public final class LogSetup {
  /** Below INFO these write every frame that passes, with callers' tokens. */
  private static final List<String> WIRES =
      List.of("io.grpc.netty", "org.apache.ratis.thirdparty.io.grpc.netty");

  private LogSetup() {}

  /** Before the first line is logged. */
  public static LogLevelController apply(LoggerContext logback, LogConfig config) {
    pin(logback, "audit", Level.INFO);
    WIRES.forEach(name -> pin(logback, name, Level.WARN));
    LevelChangePropagator toJdk = new LevelChangePropagator();
    toJdk.setContext(logback);
    toJdk.start();
    logback.addListener(toJdk);
    if (config.json()) {
      logback.getLoggerList().forEach(LogSetup::writeJson);
    }
    return new LogLevelController(logback, config.levels());
  }

  /** No part's level reaches it; a file of the user's own may still name it. */
  private static void pin(LoggerContext logback, String name, Level level) {
    Logger logger = logback.getLogger(name);
    if (logger.getLevel() == null) {
      logger.setLevel(level);
    }
  }

  @SuppressWarnings("unchecked") // an appender hands on the records that it gets
  private static void writeJson(AppenderAttachable<ILoggingEvent> appenders) {
    for (var each = appenders.iteratorForAppenders(); each.hasNext(); ) {
      Appender<ILoggingEvent> appender = each.next();
      if (appender instanceof OutputStreamAppender<ILoggingEvent> stream) {
        stream.setEncoder(new JsonLogEncoder());
      } else if (appender instanceof AppenderAttachable<?> further) {
        writeJson((AppenderAttachable<ILoggingEvent>) further);
      }
    }
  }
}
