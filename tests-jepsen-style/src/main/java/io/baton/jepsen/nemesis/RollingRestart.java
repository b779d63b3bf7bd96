package io.baton.jepsen.nemesis;

import io.baton.jepsen.environment.TestEnvironment;
import java.time.Duration;
import java.util.List;
import java.util.random.RandomGenerator;

/** A nemesis that gracefully restarts all coordinators, one at a time. */
final class RollingRestart implements Nemesis {
  private static final Duration PATIENCE = Duration.ofSeconds(8);

  @Override
  public String name() {
    return "rolling-restart";
  }

  @Override
  public ActiveFault strike(TestEnvironment scene, RandomGenerator random) {
    List<Integer> order = VictimPicker.shuffled(scene, random);
    BackgroundTask work = BackgroundTask.start(name(), stop -> restart(scene, order, stop));
    return ActiveFault.until(String.join(" ", VictimPicker.names(scene, order)), work::close);
  }

  private static void restart(TestEnvironment scene, List<Integer> order, BackgroundTask.Stop stop)
      throws InterruptedException {
    for (int next : order) {
      if (stop.wanted()) {
        return;
      }
      try {
        scene.coordinators().terminate(next);
        scene.coordinators().ensureRunning(next);
        scene.cluster().awaitServing(next, PATIENCE);
      } catch (IllegalStateException hindered) {
        // Another fault interfered. Coordinators that are still down are restarted after the storm.
        scene
            .history()
            .add("note", System.nanoTime(), BackgroundTask.note("rolling-restart", hindered));
      }
    }
  }
}
