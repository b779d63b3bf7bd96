package io.baton.coordinator.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.baton.coordinator.logs.LogConfig;
import io.baton.coordinator.logs.LogLevels;
import io.baton.coordinator.logs.LogSetup;
import io.baton.testing.Area;
import io.baton.testing.Tier;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.server.GrpcLogAppender;
import org.apache.ratis.retry.RetryPolicy;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** Tests that a follower that stays down costs the leader little CPU time and few log lines. */
class DownFollowerTest {
  @TempDir Path root;
  private TestCluster cluster;

  @BeforeEach
  void prepare() {
    cluster = new TestCluster(root, TestCluster.tiny());
  }

  @AfterEach
  void stop() throws Exception {
    cluster.close();
  }

  @Test
  void theLeaderStillPausesBetweenItsAttemptsAfterAYear() {
    RaftProperties properties =
        RaftSettings.of(cluster.config("n1", List.of(TestCluster.newPeer("n1"))));
    RetryPolicy policy =
        RetryPolicy.parse(RaftServerConfigKeys.Log.Appender.retryPolicy(properties));
    int errors = (int) (Duration.ofDays(365).toSeconds() * 10);

    var pause = policy.handleAttemptFailure(() -> errors).getSleepTime();

    assertThat(pause.toLong(TimeUnit.MILLISECONDS)).isBetween(100L, 500L);
  }

  @Test
  @Tag(Tier.GATE)
  @Tag(Area.COORDINATORS)
  void theLeaderDoesNotFillItsLogWithWarnings() throws Exception {
    LoggerContext logback = (LoggerContext) LoggerFactory.getILoggerFactory();
    LogSetup.apply(
        logback, new LogConfig(LogLevels.NONE, false, LogConfig.DEFAULT_EVENTS_PER_SECOND));
    cluster.bootstrap("n1", "n2", "n3");
    cluster.createGroups("before-", 1);
    cluster.awaitEqualStates();
    ListAppender<ILoggingEvent> lines = new ListAppender<>();
    lines.start();
    Logger logger = logback.getLogger(GrpcLogAppender.class);
    logger.setLevel(Level.WARN);
    logger.addAppender(lines);
    String down = cluster.follower().config.self();

    cluster.stop(down);
    await()
        .atMost(TestCluster.TIMEOUT)
        .until(() ->
            cluster.leader().log.status().peers().stream()
                .anyMatch(peer -> peer.id().equals(down) && peer.silentMillis() > 12_000));

    synchronized (lines) {
      assertThat(lines.list)
          .extracting(ILoggingEvent::getFormattedMessage)
          .filteredOn(line -> line.contains("->" + down))
          .hasSizeBetween(1, 5);
    }
  }
}
