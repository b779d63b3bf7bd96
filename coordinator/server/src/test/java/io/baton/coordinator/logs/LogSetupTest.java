package io.baton.coordinator.logs;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.AsyncAppender;
import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.encoder.PatternLayoutEncoder;
import ch.qos.logback.classic.joran.JoranConfigurator;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.classic.util.LogbackMDCAdapter;
import ch.qos.logback.core.OutputStreamAppender;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.logging.LogRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class LogSetupTest {
  private final LoggerContext logback = new LoggerContext();
  private final ByteArrayOutputStream written = new ByteArrayOutputStream();

  LogSetupTest() {
    logback.setMDCAdapter(new LogbackMDCAdapter());
    PatternLayoutEncoder text = new PatternLayoutEncoder();
    text.setContext(logback);
    text.setPattern("%level %msg%n");
    text.start();
    OutputStreamAppender<ILoggingEvent> appender = new OutputStreamAppender<>();
    appender.setContext(logback);
    appender.setEncoder(text);
    appender.setOutputStream(written);
    appender.start();
    logback.getLogger("ROOT").addAppender(appender);
    logback.getLogger("ROOT").setLevel(Level.INFO);
  }

  /**
   * Resets the levels, because they propagate to java.util.logging, which is shared by the whole
   * JVM.
   */
  @AfterEach
  void resetLevels() {
    logback.getLogger("ROOT").setLevel(Level.INFO);
    logback.getLogger("io.grpc").setLevel(Level.INFO);
  }

  @Test
  void jsonFormatWritesOneObjectPerLine() {
    LogSetup.apply(
        logback, new LogConfig(LogLevels.NONE, true, LogConfig.DEFAULT_EVENTS_PER_SECOND));

    logback
        .getLogger("baton")
        .atWarn()
        .addKeyValue("change", Map.of("epoch", 7L))
        .setCause(new IllegalStateException("broken"))
        .log("two\nlines, \"quoted\"");

    assertThat(lines()).hasSize(1);
    JsonObject line = JsonParser.parseString(lines().get(0)).getAsJsonObject();
    assertThat(Instant.parse(line.remove("time").getAsString())).isAfter(Instant.EPOCH);
    assertThat(line.remove("exception").getAsString()).contains("broken", "LogSetupTest");
    assertThat(line)
        .hasToString(
            "{\"level\":\"WARN\",\"logger\":\"baton\",\"message\":\"two\\nlines, \\\"quoted\\\"\","
                + "\"change\":{\"epoch\":7}}");
  }

  @Test
  void noLevelDisablesTheAuditLogOrEnablesFrameLogging() {
    LogSetup.apply(
        logback,
        new LogConfig(
            LogLevels.parse("off,grpc=trace"), false, LogConfig.DEFAULT_EVENTS_PER_SECOND));

    logback.getLogger("baton").error("unwanted");
    logback.getLogger("io.grpc.netty.shaded.io.grpc.netty.NettyServerHandler").debug("a token");
    logback.getLogger("audit").info("refused");

    assertThat(lines()).containsExactly("INFO refused");
    assertThat(java.util.logging.Logger.getLogger("io.grpc").getLevel())
        .isEqualTo(java.util.logging.Level.FINEST);
  }

  @Test
  void throttlesGrpcMessagesAndLogsEachOnOneLine() {
    GrpcLogBridge handler = new GrpcLogBridge(logback, () -> 0);
    LogRecord record = new LogRecord(java.util.logging.Level.WARNING, "from {0}");
    record.setLoggerName("io.grpc.Any");
    record.setParameters(new Object[] {"x\ny"});
    record.setThrown(new IllegalStateException("reset"));

    for (int i = 0; i < 1_000; i++) {
      handler.publish(record);
    }

    assertThat(lines())
        .hasSizeBetween(1, 100)
        .containsOnly("WARN from x y: java.lang.IllegalStateException: reset");
  }

  @Test
  void aReplicationWarningIsRepeatedOncePerMinuteUnlessTheLevelIsInfo() {
    AtomicLong nanos = new AtomicLong();
    logback.addTurboFilter(new ReplicationWarningFilter(nanos::get));
    var logger = logback.getLogger(ReplicationWarningFilter.LOGGER);
    logger.setLevel(Level.WARN);

    for (int second = 0; second <= 60; second++) {
      nanos.set(Duration.ofSeconds(second).toNanos());
      logger.warn("{}: timed out at {}", "n2", second);
      logger.warn("n3: failed at " + second);
    }
    logger.warn("{}: timed out at {}", "n3", 60);
    logger.setLevel(Level.INFO);
    logger.warn("n3: failed again");

    assertThat(lines())
        .containsExactly(
            "WARN n2: timed out at 0",
            "WARN n3: failed at 0",
            "WARN n2: timed out at 60",
            "WARN n3: failed at 60",
            "WARN n3: timed out at 60",
            "WARN n3: failed again");
  }

  private List<String> lines() {
    return written.toString(StandardCharsets.UTF_8).lines().toList();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void theShippedConfigurationEscapesControlCharacters(boolean json) throws Exception {
    LoggerContext shipped = new LoggerContext();
    shipped.setMDCAdapter(new LogbackMDCAdapter());
    JoranConfigurator configurator = new JoranConfigurator();
    configurator.setContext(shipped);
    configurator.doConfigure("src/main/resources/logback.xml");
    LogSetup.apply(
        shipped, new LogConfig(LogLevels.NONE, json, LogConfig.DEFAULT_EVENTS_PER_SECOND));
    String text = "a\u001b[2J\u009b\u202e\nb";
    try {
      for (String name : List.of("ROOT", "audit")) {
        var logger = shipped.getLogger(name);
        var queue = (AsyncAppender) logger.iteratorForAppenders().next();
        var console = (OutputStreamAppender<ILoggingEvent>) queue.iteratorForAppenders().next();
        var event =
            new LoggingEvent("", logger, Level.WARN, text, new IllegalStateException(text), null);

        assertThat(new String(console.getEncoder().encode(event), StandardCharsets.UTF_8))
            .contains("a\\u001b[2J\\u009b\\u202e\\nb")
            .matches("[ -~]+\n");
      }
    } finally {
      shipped.stop();
    }
  }
}
