package io.baton.jepsen.nemesis;

import io.baton.jepsen.environment.GroupPlan;
import io.baton.jepsen.environment.LeaderAdminClient;
import io.baton.jepsen.environment.TestEnvironment;
import io.baton.proto.v1.DeleteGroupRequest;
import io.baton.proto.v1.GetGroupRequest;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** Deletes a group, and creates it again as soon as its name is free. */
final class GroupRecreation {
  private static final Duration PATIENCE = Duration.ofMinutes(3);
  private static final long PAUSE_MILLIS = 100;

  private final TestEnvironment scene;
  private final GroupPlan team;

  GroupRecreation(TestEnvironment scene, GroupPlan team) {
    this.scene = scene;
    this.team = team;
  }

  /** Blocks until the group exists again, for up to three minutes. */
  void run() throws InterruptedException {
    note(this::delete);
    long deadline = System.nanoTime() + PATIENCE.toNanos();
    while (!isThere() && System.nanoTime() - deadline < 0) {
      note(() -> scene.createGroup(team));
      TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
    }
  }

  private void delete() {
    var unused =
        scene
            .admin()
            .command(
                (stub, id) ->
                    stub.deleteGroup(
                        DeleteGroupRequest.newBuilder().setId(id).setName(team.name()).build()));
  }

  private boolean isThere() {
    GetGroupRequest request = GetGroupRequest.newBuilder().setName(team.name()).build();
    try {
      return !scene.admin().read(stub -> stub.getGroup(request)).getGroup().getDeleting();
    } catch (LeaderAdminClient.FailedException none) {
      return false;
    }
  }

  private void note(Runnable attempt) {
    try {
      attempt.run();
    } catch (LeaderAdminClient.FailedException refused) {
      scene.history().add("note", System.nanoTime(), BackgroundTask.note(team.name(), refused));
    }
  }
}
