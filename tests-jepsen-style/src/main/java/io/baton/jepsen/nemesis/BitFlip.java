package io.baton.jepsen.nemesis;

import io.baton.jepsen.cluster.Await;
import io.baton.jepsen.environment.TestEnvironment;
import java.time.Duration;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * One bit on a coordinator's disk turns round while it is stopped. It has to refuse to start, or
 * whatever it says has to be right all the same; a new one takes its place. A majority is left
 * alone.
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
          scene.cluster().id(victim) + " can't be lost: the others would be no majority");
    }
    CoordinatorReplacement replacement = new CoordinatorReplacement(scene, victim);
    scene.coordinators().kill9(victim);
    Optional<BitRot> rot = BitRot.in(scene.cluster().dataDirectory(victim), random);
    rot.ifPresent(BitRot::set);
    boolean mustBeSeen = rot.isPresent() && rot.get().mustBeSeen();
    String words =
        scene.cluster().id(victim)
            + " "
            + rot.map(BitRot::words).orElse("with nothing on its disk");
    scene.coordinators().excuse(victim);
    scene.coordinators().ensureRunning(victim);
    scene.coordinators().condemned(victim);
    BackgroundTask work =
        BackgroundTask.start(
            name(),
            stop -> {
              Await.until(
                  words + " to be refused",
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
