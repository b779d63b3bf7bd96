package io.baton.jepsen.nemesis;

import io.baton.jepsen.cluster.Await;
import io.baton.jepsen.environment.TestEnvironment;
import java.time.Duration;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * Kills a coordinator, flips one bit on its disk, and restarts it. The coordinator must either
 * refuse to start or keep responding correctly. It is then replaced by a new coordinator. A
 * majority of the coordinators always stays intact.
 */
final class BitFlip implements Nemesis {
  private static final Duration PATIENCE = Duration.ofSeconds(30);

  @Override
  public String name() {
    return "bit-flip";
  }

  @Override
  public ActiveFault strike(TestEnvironment scene, RandomGenerator random) {
    int victim = VictimPicker.running(scene, random);
    if (!scene.coordinators().canBeLost(victim)) {
      throw new IllegalStateException(
          "cannot corrupt "
              + scene.cluster().id(victim)
              + ": the other coordinators would not form a majority");
    }
    CoordinatorReplacement replacement = new CoordinatorReplacement(scene, victim);
    scene.coordinators().kill9(victim);
    Optional<BitRot> rot = BitRot.in(scene.cluster().dataDirectory(victim), random);
    rot.ifPresent(BitRot::set);
    boolean mustBeSeen = rot.isPresent() && rot.get().mustBeSeen();
    String words =
        scene.cluster().id(victim) + " " + rot.map(BitRot::words).orElse("with an empty disk");
    scene.coordinators().excuse(victim);
    scene.coordinators().ensureRunning(victim);
    scene.coordinators().condemned(victim);
    BackgroundTask work =
        BackgroundTask.start(
            name(),
            stop -> {
              Await.until(
                  words + " to be detected",
                  PATIENCE,
                  () ->
                      !scene.cluster().isRunning(victim) || (!mustBeSeen && serves(scene, victim)));
              replacement.run(stop);
            });
    return ActiveFault.settling(words + "; " + replacement.words(), work::close);
  }

  private static boolean serves(TestEnvironment scene, int coordinator) {
    return scene.cluster().localStatus(coordinator).isPresent();
  }
}
