package io.baton.jepsen.nemesis;

import io.baton.jepsen.environment.TestEnvironment;
import io.baton.proto.v1.GetStatusRequest;
import io.baton.proto.v1.RejoinCoordinatorRequest;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.random.RandomGenerator;

/**
 * The steps that follow the loss of a coordinator's disk. Each step blocks until it has succeeded,
 * which other faults can delay, and throws {@link IllegalStateException} after four minutes.
 */
final class CoordinatorRejoin {
  private static final String REPLACED = "has been replaced";

  /** Covers the time from the admission to the registration of a new directory. */
  private static final int MAX_KILL_DELAY_MILLIS = 1_500;

  private final TestEnvironment env;
  private final int index;
  private final String id;
  private final RemovableDisk disk;
  private final boolean automatic;
  private final BackgroundTask.StopSignal stormOver;
  private final RegisteredDirectories registered;

  CoordinatorRejoin(
      TestEnvironment env,
      int index,
      RemovableDisk disk,
      boolean automatic,
      BackgroundTask.StopSignal stormOver) {
    this.env = env;
    this.index = index;
    this.id = env.cluster().id(index);
    this.disk = disk;
    this.automatic = automatic;
    this.stormOver = stormOver;
    this.registered = new RegisteredDirectories(env.admin());
  }

  /** Waits until the new directory is registered, and has applied its registration. */
  void complete() throws InterruptedException {
    String directory = admit();
    // An admitted directory needs no second command, even if the leader changes.
    retry("register the new disk of " + id, () -> registered.contains(directory));
    long applied = leadersIndex();
    retry("catch up " + id, () -> hasApplied(applied));
  }

  /**
   * Kills the leader and the rejoining coordinator soon after an admission, and sometimes wipes the
   * new disk too.
   */
  void interrupt(RandomGenerator random) throws InterruptedException {
    var _ = admit();
    boolean leaderFirst = random.nextBoolean();
    for (boolean leader : List.of(leaderFirst, !leaderFirst)) {
      TimeUnit.MILLISECONDS.sleep(random.nextInt(MAX_KILL_DELAY_MILLIS));
      int victim = leader ? VictimPicker.leader(env, random) : index;
      note("killing " + env.cluster().id(victim));
      env.coordinators().restart(victim);
    }
    if (random.nextBoolean()) {
      note("wiping the new disk of " + id);
      disk.wipe();
    }
  }

  /**
   * Brings the old disk back as soon as the new one has been admitted. The old disk must resume as
   * a voter, unless the swap was faster. Afterwards, the new disk is mounted again.
   */
  void returnOldDiskBeforeSwap() throws InterruptedException {
    String directory = admit();
    env.coordinators().allowExit(index);
    disk.exchange();
    long applied = leadersIndex();
    retry(
        "resume on the old disk of " + id,
        () -> registered.contains(directory) || hasApplied(applied));
    disk.exchange();
  }

  /**
   * Brings the old disk back after the rejoin. The coordinator must exit and give the reason.
   * Afterwards, the new disk is mounted again.
   */
  void returnOldDiskAfterSwap() throws InterruptedException {
    complete();
    long refusals = env.cluster().countInLog(index, REPLACED);
    env.coordinators().allowExit(index);
    disk.exchange();
    retry(
        "reject the old disk of " + id, () -> env.cluster().countInLog(index, REPLACED) > refusals);
    disk.exchange();
  }

  /** Waits until a leader has admitted the mounted directory, and returns the directory's id. */
  private String admit() throws InterruptedException {
    retry(
        "admit the new disk of " + id,
        () -> {
          if (!automatic && disk.admittedDirectory().isEmpty()) {
            requestRejoin();
          }
          return disk.admittedDirectory().isPresent();
        });
    return disk.admittedDirectory().orElseThrow();
  }

  private void requestRejoin() {
    RejoinCoordinatorRequest request = RejoinCoordinatorRequest.newBuilder().setId(id).build();
    var _ = env.admin().commandOnce(stub -> stub.rejoinCoordinator(request));
  }

  private long leadersIndex() throws InterruptedException {
    AtomicLong applied = new AtomicLong();
    retry(
        "read the leader's status",
        () -> {
          applied.set(
              env.admin()
                  .read(stub -> stub.getStatus(GetStatusRequest.getDefaultInstance()))
                  .getAppliedIndex());
          return true;
        });
    return applied.get();
  }

  private boolean hasApplied(long entry) {
    return env.cluster().localStatus(index).filter(s -> s.getAppliedIndex() >= entry).isPresent();
  }

  private void retry(String description, CoordinatorReplacement.Step step)
      throws InterruptedException {
    CoordinatorReplacement.retry(
        description, step, () -> CoordinatorReplacement.restartExited(env, stormOver));
  }

  private void note(String text) {
    env.history().add("note", System.nanoTime(), Map.of("by", "rejoin", "says", text));
  }
}
