package io.baton.agent.internal.runtime;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.slf4j.LoggerFactory;

/** Captures the log events of all agents until it is closed. */
final class LoggedLines extends AppenderBase<ILoggingEvent> implements AutoCloseable {
  private static final Logger AGENT = (Logger) LoggerFactory.getLogger("io.baton.agent");

  private final List<ILoggingEvent> events = new CopyOnWriteArrayList<>();

  LoggedLines() {
    start();
    AGENT.addAppender(this);
  }

  @Override
  protected void append(ILoggingEvent event) {
    events.add(event);
  }

  List<String> lines() {
    return events.stream().map(ILoggingEvent::getFormattedMessage).toList();
  }

  List<String> warnings() {
    return events.stream()
        .filter(event -> event.getLevel().isGreaterOrEqual(Level.WARN))
        .map(ILoggingEvent::getFormattedMessage)
        .toList();
  }

  /**
   * Returns whether a warning with exactly this text was logged, with the stack trace of an
   * exception whose message is {@code thrown}.
   */
  boolean hasWarning(String text, String thrown) {
    return events.stream()
        .filter(event -> event.getLevel() == Level.WARN)
        .filter(event -> event.getFormattedMessage().equals(text))
        .anyMatch(event ->
            event.getThrowableProxy() != null
                && thrown.equals(event.getThrowableProxy().getMessage())
                && event.getThrowableProxy().getStackTraceElementProxyArray().length > 0);
  }

  @Override
  public void close() {
    AGENT.detachAppender(this);
  }
}
