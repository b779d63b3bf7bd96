package io.baton.jepsen.nemesis;

import io.baton.jepsen.environment.GroupPlan;
import io.baton.jepsen.environment.LeaderAdminClient;
import io.baton.jepsen.environment.TestEnvironment;
import io.baton.jepsen.uptime.Impairment;
import io.baton.proto.v1.DeleteGroupRequest;
import io.baton.proto.v1.GetGroupRequest;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** Deletes a group, and creates it again as soon as its name is free. */
final class GroupRecreation {
  private static final Duration TIMEOUT = Duration.ofMinutes(3);
  private static final long RETRY_DELAY_MILLIS = 100;

  private final TestEnvironment env;
  private final GroupPlan groupPlan;

  GroupRecreation(TestEnvironment env, GroupPlan groupPlan) {
    this.env = env;
    this.groupPlan = groupPlan;
  }

  /** Blocks until the group exists again, for up to three minutes. */
  void run() throws InterruptedException {
    env.impairUntilRecovery(Impairment.OVERRIDE.of(groupPlan.name()));
    runAndLogFailure(this::delete);
    long deadline = System.nanoTime() + TIMEOUT.toNanos();
    while (!exists() && System.nanoTime() - deadline < 0) {
      runAndLogFailure(() -> env.createGroup(groupPlan));
      TimeUnit.MILLISECONDS.sleep(RETRY_DELAY_MILLIS);
    }
  }

  private void delete() {
    var _ =
        env.admin()
            .command(
                TemporaryCommand.revoking(
                    env,
                    member -> member.group().equals(groupPlan.name()),
                    (stub, id) ->
                        stub.deleteGroup(
                            DeleteGroupRequest.newBuilder()
                                .setId(id)
                                .setName(groupPlan.name())
                                .build())));
  }

  private boolean exists() {
    GetGroupRequest request = GetGroupRequest.newBuilder().setName(groupPlan.name()).build();
    try {
      return !env.admin().read(stub -> stub.getGroup(request)).getGroup().getDeleting();
    } catch (LeaderAdminClient.FailedException none) {
      return false;
    }
  }

  private void runAndLogFailure(Runnable attempt) {
    try {
      attempt.run();
    } catch (LeaderAdminClient.FailedException refused) {
      env.history()
          .add("note", System.nanoTime(), BackgroundTask.noteFields(groupPlan.name(), refused));
    }
  }
}
