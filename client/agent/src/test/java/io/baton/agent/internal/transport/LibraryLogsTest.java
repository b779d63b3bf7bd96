package io.baton.agent.internal.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.netty.shaded.io.netty.util.internal.logging.InternalLogger;
import io.grpc.netty.shaded.io.netty.util.internal.logging.JdkLoggerFactory;
import java.util.concurrent.CompletableFuture;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests that an event loop never runs the application's log handlers. */
@Timeout(120)
final class LibraryLogsTest {
  private final Logger application = Logger.getLogger("application");
  private final CompletableFuture<LogRecord> written = new CompletableFuture<>();
  private final CompletableFuture<Thread> writer = new CompletableFuture<>();
  private final Handler handler =
      new Handler() {
        @Override
        public void publish(LogRecord line) {
          writer.complete(Thread.currentThread());
          written.complete(line);
        }

        @Override
        public void flush() {}

        @Override
        public void close() {}
      };

  @BeforeEach
  void addHandler() {
    application.setUseParentHandlers(false);
    application.addHandler(handler);
  }

  @AfterEach
  void removeHandler() {
    application.removeHandler(handler);
  }

  @Test
  void aLineOfGrpcIsWrittenInTheBackground() throws Exception {
    Logger grpc = Logger.getLogger("application.grpc");
    LibraryLogs.moveToBackground(grpc);

    grpc.warning("connection lost");

    assertWrittenInTheBackground(grpc.getName());
  }

  @Test
  void aLineOfNettyIsWrittenInTheBackground() throws Exception {
    InternalLogger netty =
        LibraryLogs.inBackground(
            ((JdkLoggerFactory) JdkLoggerFactory.INSTANCE).newInstance("application.netty"));

    netty.warn("connection {}", "lost");

    assertWrittenInTheBackground(netty.name());
  }

  private void assertWrittenInTheBackground(String logger) throws Exception {
    assertThat(written.get())
        .extracting(LogRecord::getLoggerName, LogRecord::getLevel, LogRecord::getMessage)
        .containsExactly(logger, Level.WARNING, "connection lost");
    assertThat(writer.get()).isNotSameAs(Thread.currentThread());
  }
}
