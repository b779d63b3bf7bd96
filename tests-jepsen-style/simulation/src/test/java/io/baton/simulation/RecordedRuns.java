package io.baton.simulation;

import io.baton.simulation.fault.FaultSchedule;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Objects;

/** The schedules in {@code replays}. They stay the same if the generator of schedules changes. */
final class RecordedRuns {
  private RecordedRuns() {}

  /** Runs a recorded schedule, and throws if it violates an invariant. */
  static Coverage run(String name, Scenario scenario, long seed) {
    return Simulation.run(scenario, seed, schedule(name), SimulationTrace.OFF).coverage();
  }

  static FaultSchedule schedule(String name) {
    try (InputStream file = RecordedRuns.class.getResourceAsStream("replays/" + name + ".txt")) {
      String text = new String(Objects.requireNonNull(file).readAllBytes(), StandardCharsets.UTF_8);
      return FaultSchedule.parse(text.replace('\n', ' ').strip());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
