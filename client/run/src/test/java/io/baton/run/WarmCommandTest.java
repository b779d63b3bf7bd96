package io.baton.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.baton.agent.Cause;
import io.baton.agent.Lease;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A command that runs in both roles, under a guard of its own. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class WarmCommandTest {
  private static final Duration PATIENCE = Duration.ofSeconds(30);

  private final String supervisor = UUID.randomUUID().toString().replace('-', '_');
  private final ScheduledExecutorService threads = Executors.newScheduledThreadPool(3);
  private final Guard guard = new Guard(supervisor);
  private final List<String> said = new CopyOnWriteArrayList<>();
  @TempDir Path directory;

  @BeforeEach
  void start() throws IOException {
    guard.start();
  }

  @AfterEach
  void stop() {
    guard.close();
    threads.shutdownNow();
    assertThat(new Family(Mark.ofAllRuns(supervisor)).kill(PATIENCE.toNanos())).isTrue();
  }

  /** Its process writes its number when it begins; roles are written by lines of shell. */
  private ActiveCommand command(String onPassive) {
    RunSettings settings =
        new RunSettings(
            List.of(),
            "jobs",
            "a",
            "",
            "",
            List.of("/bin/sh", "-c", "echo $$ >>" + file("pids") + "; exec sleep 1000"),
            new RunSettings.Warm("echo active $BATON_EPOCH >>" + file("roles"), onPassive),
            Duration.ofMillis(1),
            Duration.ofSeconds(5),
            3,
            Duration.ofMinutes(1),
            null,
            false);
    return new ActiveCommand(settings, supervisor, guard, new Listener(), threads);
  }

  private String file(String name) {
    return directory.resolve(name).toString();
  }

  private List<String> lines(String name) throws IOException {
    Path file = directory.resolve(name);
    return Files.exists(file) ? Files.readAllLines(file) : List.of();
  }

  private long pid(int run) {
    await().atMost(PATIENCE).until(() -> lines("pids").size() >= run);
    try {
      return Long.parseLong(lines("pids").get(run - 1));
    } catch (IOException e) {
      throw new IllegalStateException(e);
    }
  }

  private static boolean lives(long pid) {
    return ProcessHandle.of(pid).map(ProcessHandle::isAlive).orElse(false);
  }

  @Test
  void itLivesOnWhereItBecomesPassive() throws Exception {
    ActiveCommand command = command("echo passive $BATON_EPOCH >>" + file("roles"));
    command.start();
    long pid = pid(1);
    command.onActive(new HeldForAMinute(17));
    command.onPassive(Cause.SWITCHOVER);

    assertThat(lines("roles")).containsExactly("active 17", "passive 17");
    assertThat(lives(pid)).isTrue();
    command.close();
    assertThat(lives(pid)).isFalse();
  }

  @Test
  void itIsKilledAndBeginsAnewWhereItDoesNot() throws Exception {
    ActiveCommand command = command("exit 1");
    command.start();
    long pid = pid(1);
    command.onActive(new HeldForAMinute(17));
    command.onPassive(Cause.SWITCHOVER);

    assertThat(lives(pid)).isFalse();
    assertThat(lives(pid(2))).isTrue();
    assertThat(said).anyMatch(line -> line.contains("did not become passive"));
    assertThat(command.tally.starts).hasValue(2);
    assertThat(command.tally.failures).as("it was stopped").hasValue(0);
  }

  @Test
  void aLostLeaseLeavesNoTimeToAsk() throws Exception {
    ActiveCommand command = command("echo passive >>" + file("roles"));
    command.start();
    long pid = pid(1);
    command.onActive(new HeldForAMinute(17));
    command.onPassive(Cause.DEADLINE);

    assertThat(lives(pid)).isFalse();
    assertThat(lines("roles")).containsExactly("active 17");
  }

  @Test
  void oneThatDiesWhileActiveIsToldAgain() throws Exception {
    ActiveCommand command = command("true");
    command.start();
    command.onActive(new HeldForAMinute(17));
    boolean unused = ProcessHandle.of(pid(1)).orElseThrow().destroyForcibly();

    assertThat(lives(pid(2))).isTrue();
    await().atMost(PATIENCE).until(() -> lines("roles").size() == 2);
  }

  private final class Listener implements Member {
    @Override
    public void runs(boolean now) {}

    @Override
    public void done() {
      said.add("done");
    }

    @Override
    public void handOver(String why, Duration absence) {
      said.add("hands over: " + why);
    }

    @Override
    public void say(String line) {
      said.add(line);
    }
  }

  /** A lease that nobody takes away. */
  private record HeldForAMinute(long epoch) implements Lease {
    @Override
    public String group() {
      return "jobs";
    }

    @Override
    public int slot() {
      return 0;
    }

    @Override
    public boolean isActive() {
      return true;
    }

    @Override
    public boolean isHeld() {
      return true;
    }

    @Override
    public void assertActive() {}

    @Override
    public void assertHeld() {}

    @Override
    public Duration remaining() {
      return Duration.ofMinutes(1);
    }
  }
}
