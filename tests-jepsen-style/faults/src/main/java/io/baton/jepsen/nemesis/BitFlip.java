package io.baton.jepsen.nemesis;

import io.baton.jepsen.environment.TestEnvironment;
import io.baton.jepsen.machine.Await;
import java.time.Duration;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * Kills a coordinator, flips one bit on its disk, and restarts it. The coordinator must either
 * refuse to start or keep responding correctly. It is then replaced by a new coordinator. A
 * majority of the coordinators always stays intact.
 */
final class BitFlip implements Nemesis {
  /** A stalled disk can hold up the start for the rest of the storm. */
  private static final Duration TIMEOUT = Duration.ofSeconds(90);

  @Override
  public String name() {
    return "bit-flip";
  }

  @Override
  public ActiveFault inject(TestEnvironment env, RandomGenerator random) {
    int victim = VictimPicker.running(env, random);
    if (!env.coordinators().canBeLost(victim)) {
      throw new IllegalStateException(
          "cannot corrupt "
              + env.cluster().id(victim)
              + ": the other coordinators would not form a majority");
    }
    CoordinatorReplacement replacement = new CoordinatorReplacement(env, victim);
    env.coordinators().kill9(victim);
    Optional<BitRot> rot = BitRot.pick(env.cluster().dataDirectory(victim), random);
    rot.ifPresent(BitRot::flip);
    boolean mustBeDetected = rot.isPresent() && rot.get().mustBeDetected();
    String description =
        env.cluster().id(victim) + " " + rot.map(BitRot::describe).orElse("with an empty disk");
    env.coordinators().allowExit(victim);
    env.coordinators().ensureRunning(victim);
    env.coordinators().markUnrecoverable(victim);
    BackgroundTask work =
        BackgroundTask.start(
            name(),
            stop -> {
              Await.until(
                  description + " to be detected",
                  TIMEOUT,
                  () ->
                      !env.cluster().isRunning(victim)
                          || (!mustBeDetected && isResponding(env, victim)));
              replacement.run(stop);
            });
    return ActiveFault.selfEnding(description + "; " + replacement.describe(), work::close);
  }

  private static boolean isResponding(TestEnvironment env, int coordinator) {
    return env.cluster().localStatus(coordinator).isPresent();
  }
}
