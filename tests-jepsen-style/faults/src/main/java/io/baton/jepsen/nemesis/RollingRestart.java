package io.baton.jepsen.nemesis;

import io.baton.jepsen.environment.TestEnvironment;
import java.time.Duration;
import java.util.List;
import java.util.random.RandomGenerator;

/** A nemesis that gracefully restarts all coordinators, one at a time. */
final class RollingRestart implements Nemesis {
  private static final Duration TIMEOUT = Duration.ofSeconds(8);

  @Override
  public String name() {
    return "rolling-restart";
  }

  @Override
  public ActiveFault inject(TestEnvironment env, RandomGenerator random) {
    List<Integer> order = VictimPicker.shuffled(env, random);
    BackgroundTask work = BackgroundTask.start(name(), stop -> restart(env, order, stop));
    return ActiveFault.until(String.join(" ", VictimPicker.names(env, order)), work::close);
  }

  private static void restart(
      TestEnvironment env, List<Integer> order, BackgroundTask.StopSignal stop)
      throws InterruptedException {
    for (int next : order) {
      if (stop.isRequested()) {
        return;
      }
      try {
        env.coordinators().terminate(next);
        env.coordinators().ensureRunning(next);
        env.cluster().awaitServing(next, TIMEOUT);
      } catch (IllegalStateException e) {
        // Another fault interfered. Coordinators that are still down are restarted after the storm.
        env.history()
            .add("note", System.nanoTime(), BackgroundTask.noteFields("rolling-restart", e));
      }
    }
  }
}
