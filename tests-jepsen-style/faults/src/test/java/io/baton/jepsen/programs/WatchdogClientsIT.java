package io.baton.jepsen.programs;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.jepsen.server.Redis;
import io.baton.jepsen.server.Server;
import io.baton.jepsen.supervised.ContainmentOption;
import io.baton.testing.FreePorts;
import io.baton.testing.Need;
import io.baton.testing.Requires;
import io.baton.testing.Tier;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Sidekiq and Puma, which take {@code NOTIFY_SOCKET} for a path, work with max-silence. */
@Tag(Tier.SOAK)
@Requires({Need.SIDEKIQ_AND_PUMA, Need.REDIS, Need.CURL})
final class WatchdogClientsIT extends ProgramTestBase {
  private static final Duration MAX_SILENCE = Duration.ofSeconds(6);

  /** Ends the thread that sends the keepalives, once the file {@code hang} exists. */
  private static final String HANG =
      """
      Thread.new do
        sleep 0.1 until File.exist?("hang")
        File.delete("hang")
        Thread.list.select { |each| each.inspect.include?("systemd.rb") || each.name == "watchdog" }
          .each(&:kill)
      end
      """;

  @Test
  void sidekiqIsWatchedAsAnotherUser() throws Exception {
    Redis redis = new Redis(host);
    redis.start();
    host.write(
        "jobs.rb",
        """
        class Count
          include Sidekiq::Worker
          def perform = Sidekiq.redis { |redis| redis.incr("done") }
        end
        """
            + HANG);
    List<String> sidekiq =
        List.of("env", "REDIS_URL=redis://" + redis.address(), "sidekiq", "-c2", "-r./jobs.rb");

    assertWatched(
        ContainmentOption.SUBREAPER,
        sidekiq,
        () -> {
          redis.cli("LPUSH", "queue:default", "{\"class\":\"Count\",\"args\":[],\"jid\":\"1\"}");
          return redis.cli("GETDEL", "done").matches("[0-9]+");
        });
  }

  @Test
  void pumaIsWatchedInAPidNamespace() throws Exception {
    String address = "127.0.0.1:" + FreePorts.one();
    host.write("config.ru", HANG + "run ->(_) { [200, {}, ['served']] }\n");

    assertWatched(
        ContainmentOption.PID_NAMESPACE,
        List.of("puma", "--bind", "tcp://" + address),
        () -> host.tryRun(List.of("curl", "-sm5", address)).output().equals("served"));
  }

  private void assertWatched(ContainmentOption level, List<String> command, Callable<Boolean> works)
      throws Exception {
    spec.setMaxSilenceMillis(MAX_SILENCE.toMillis());
    var _ = member("a", level).startActive(Server.unprivileged(command));
    await("work").until(works);
    await("no verdict")
        .during(MAX_SILENCE.multipliedBy(2))
        .until(() -> !log("a").contains("stalled"));
    assertThat(log("a")).containsOnlyOnce("Pinging systemd watchdog");

    host.write("hang", "");

    await("the restart").until(() -> log("a").split("Pinging systemd watchdog", -1).length > 2);
    await("work").until(works);
    assertThat(log("a")).contains("has sent no WATCHDOG=1");
  }
}
