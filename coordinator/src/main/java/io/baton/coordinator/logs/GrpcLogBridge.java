package io.baton.coordinator.logs;

import io.baton.tls.LineBudget;
import java.util.function.LongSupplier;
import java.util.logging.Formatter;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import org.slf4j.ILoggerFactory;
import org.slf4j.LoggerFactory;

/**
 * Leads what gRPC logs through java.util.logging into the coordinator's log. Whoever reaches a port
 * can cause any amount of it, so only some lines a second pass, and no stack traces.
 */
public final class GrpcLogBridge extends Handler {
  private final Formatter words = new SimpleFormatter();
  private final ILoggerFactory loggers;
  private final LineBudget budget;

  GrpcLogBridge(ILoggerFactory loggers, LongSupplier nanos) {
    this.loggers = loggers;
    this.budget = new LineBudget(nanos);
  }

  /** Takes the place of the JDK's handlers. Before anything is logged. */
  public static void install() {
    Logger root = Logger.getLogger("");
    for (Handler handler : root.getHandlers()) {
      root.removeHandler(handler);
    }
    root.addHandler(new GrpcLogBridge(LoggerFactory.getILoggerFactory(), System::nanoTime));
  }

  @Override
  public void publish(LogRecord record) {
    org.slf4j.Logger logger = loggers.getLogger(String.valueOf(record.getLoggerName()));
    org.slf4j.event.Level level = level(record.getLevel());
    if (logger.isEnabledForLevel(level)) {
      String cause = record.getThrown() == null ? "" : ": " + record.getThrown();
      budget
          .admit((words.formatMessage(record) + cause).replaceAll("\\p{Cntrl}+", " "))
          .ifPresent(line -> logger.atLevel(level).log(line));
    }
  }

  private static org.slf4j.event.Level level(Level level) {
    if (level.intValue() >= Level.SEVERE.intValue()) {
      return org.slf4j.event.Level.ERROR;
    }
    if (level.intValue() >= Level.WARNING.intValue()) {
      return org.slf4j.event.Level.WARN;
    }
    return level.intValue() >= Level.INFO.intValue()
        ? org.slf4j.event.Level.INFO
        : org.slf4j.event.Level.DEBUG;
  }

  @Override
  public void flush() {}

  @Override
  public void close() {}
}
