package io.baton.agent.internal.job;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import io.baton.agent.job.Job;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.slf4j.LoggerFactory;
import org.slf4j.MDC;

@Timeout(120)
final class JobLogTest {
  @Test
  void aLineWaitsForABlockedAppenderWithoutItsCallerAndKeepsItsContext() throws Exception {
    Logger logger = (Logger) LoggerFactory.getLogger("io.baton.agent.job");
    CompletableFuture<ILoggingEvent> written = new CompletableFuture<>();
    AppenderBase<ILoggingEvent> appender =
        new AppenderBase<>() {
          @Override
          protected void append(ILoggingEvent event) {
            if (event.getFormattedMessage().endsWith("no quorum for the test")) {
              event.prepareForDeferredProcessing();
              written.complete(event);
            }
          }
        };
    appender.start();
    logger.addAppender(appender);
    var scope = MDC.putCloseable("trace", "7");
    try (scope) {
      synchronized (appender) { // the appender's own lock, which is reentrant
        new JobLog().requestFailed(Job.named("report"), "no quorum for the test");
        assertThat(written).isNotDone();
      }
      assertThat(written.get().getLevel()).isEqualTo(Level.WARN);
      assertThat(written.get().getThreadName()).isEqualTo(Thread.currentThread().getName());
      assertThat(written.get().getMDCPropertyMap()).containsEntry("trace", "7");
    } finally {
      logger.detachAppender(appender);
    }
  }
}
