package io.baton.agent.internal.transport;

import io.baton.agent.runtime.BackgroundLog;
import io.grpc.Status;
import io.grpc.netty.shaded.io.netty.util.internal.logging.InternalLogLevel;
import io.grpc.netty.shaded.io.netty.util.internal.logging.InternalLogger;
import io.grpc.netty.shaded.io.netty.util.internal.logging.InternalLoggerFactory;
import io.grpc.netty.shaded.io.netty.util.internal.logging.Slf4JLoggerFactory;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Locale;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Sends the log lines of the agent's own copies of gRPC and Netty through the {@link
 * BackgroundLog}. Both libraries log on their event loops, which also carry the renewals.
 */
public final class LibraryLogs {
  private static final String SHADED_PACKAGE = "io.baton.agent.shaded";

  /** The field keeps the logger's settings from being garbage collected. */
  private static final Logger SHADED = Logger.getLogger(SHADED_PACKAGE);

  private LibraryLogs() {}

  /**
   * Call this once, before Netty creates its loggers. It does nothing if the libraries are not
   * shaded, because they then belong to the whole program.
   */
  public static void moveToBackground() {
    if (Status.class.getName().startsWith(SHADED_PACKAGE)) {
      moveToBackground(SHADED);
      if (InternalLoggerFactory.getDefaultFactory() instanceof Slf4JLoggerFactory direct) {
        InternalLoggerFactory.setDefaultFactory(
            new InternalLoggerFactory() {
              @Override
              protected InternalLogger newInstance(String name) {
                return inBackground(direct.newInstance(name));
              }
            });
      }
    }
  }

  /** Makes the records of a logger and its children reach its parents' handlers later. */
  static void moveToBackground(Logger logger) {
    if (!logger.getUseParentHandlers()) {
      return;
    }
    logger.setUseParentHandlers(false);
    logger.addHandler(
        new Handler() {
          @Override
          public void publish(LogRecord line) {
            var _ = line.getSourceClassName(); // is inferred from the current stack
            BackgroundLog.submit(() -> publishTo(logger.getParent(), line));
          }

          @Override
          public void flush() {}

          @Override
          public void close() {
            // The logging configuration is being reset, which removes this handler.
            logger.setUseParentHandlers(true);
          }
        });
  }

  private static void publishTo(@Nullable Logger logger, LogRecord line) {
    if (logger != null) {
      for (Handler handler : logger.getHandlers()) {
        handler.publish(line);
      }
      publishTo(logger.getUseParentHandlers() ? logger.getParent() : null, line);
    }
  }

  /** Netty's methods that write a line return nothing, and name their level or take it first. */
  static InternalLogger inBackground(InternalLogger direct) {
    return (InternalLogger)
        Proxy.newProxyInstance(
            InternalLogger.class.getClassLoader(),
            new Class<?>[] {InternalLogger.class},
            (proxy, method, arguments) -> {
              if (method.getReturnType() != void.class) {
                return method.invoke(direct, arguments);
              }
              InternalLogLevel level =
                  arguments[0] instanceof InternalLogLevel given
                      ? given
                      : InternalLogLevel.valueOf(method.getName().toUpperCase(Locale.ROOT));
              if (direct.isEnabled(level)) {
                BackgroundLog.submit(() -> invoke(direct, method, arguments));
              }
              return null;
            });
  }

  private static void invoke(InternalLogger logger, Method method, Object[] arguments) {
    try {
      method.invoke(logger, arguments);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("cannot log to " + logger.name(), e);
    }
  }
}
