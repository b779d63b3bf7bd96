package io.baton.jepsen.payments;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.baton.jepsen.machine.ChildProcess;
import io.baton.jepsen.machine.Machine;
import io.baton.jepsen.net.FaultRepair;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** One instance of {@code PaymentsApplication}, on a machine of its own. */
final class Instance {
  static final Duration TIMEOUT = Duration.ofMinutes(3);

  private static final String LOG = "payments";

  private final Machine machine;
  private final List<String> command;
  private @Nullable ChildProcess running;

  Instance(Machine machine, List<String> command) {
    this.machine = machine;
    this.command = command;
  }

  /** Starts the process, and waits until the application has started. */
  void start() {
    long starts = count("started");
    ChildProcess process = machine.start(LOG, command);
    running = process;
    await().atMost(TIMEOUT).until(() -> count("started") > starts || !process.isAlive());
    assertThat(process.isAlive()).as(() -> machine.readLog(LOG)).isTrue();
  }

  /** Shuts the application down, and waits for its exit. */
  void stop() {
    Objects.requireNonNull(running).stop();
  }

  FaultRepair freeze() {
    return machine.freeze();
  }

  void kill() {
    machine.killAll();
  }

  /** Makes the way's work wait after it has read the unpaid orders, until {@link #release}. */
  void hold(Way way) throws IOException {
    Files.deleteIfExists(machine.directory().resolve("holding-" + way));
    machine.write("hold-" + way, "");
  }

  boolean isHolding(Way way) {
    return Files.exists(machine.directory().resolve("holding-" + way));
  }

  void release(Way way) throws IOException {
    Files.delete(machine.directory().resolve("hold-" + way));
  }

  /** Returns the number of transactions that found unpaid orders, and did not report a commit. */
  long failedTransactions(Way way) {
    return count(way + " failed");
  }

  /** Returns the number of transactions that found unpaid orders, and have ended. */
  long endedTransactions(Way way) {
    return count(way + " committed") + failedTransactions(way);
  }

  private long count(String event) {
    return machine.readLog(LOG).lines().filter(line -> line.endsWith("trial: " + event)).count();
  }

  @Override
  public String toString() {
    return machine.name();
  }
}
