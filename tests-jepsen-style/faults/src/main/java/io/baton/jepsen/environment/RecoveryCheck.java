package io.baton.jepsen.environment;

import io.baton.jepsen.machine.Await;
import io.baton.proto.v1.GetStatusRequest;
import io.baton.proto.v1.GetStatusResponse;
import io.baton.proto.v1.Group;
import io.baton.proto.v1.Presence;
import io.baton.proto.v1.Readiness;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Waits for a {@link TestEnvironment} to recover: every coordinator is serving, every member is
 * present and ready, and every group has the active members that its mode requires. While it waits,
 * it restarts processes that have exited and clears operator overrides. Not thread-safe.
 */
final class RecoveryCheck {
  /**
   * A reason why recovery is incomplete. It concerns either a single member or the service as a
   * whole.
   */
  private record Problem(boolean member, String description) {}

  private final TestEnvironment env;
  private Problem last = new Problem(false, "no response yet");

  RecoveryCheck(TestEnvironment env) {
    this.env = env;
  }

  void await(Duration timeout) throws InterruptedException {
    try {
      Await.until("the cluster to recover", timeout, () -> findProblem().isEmpty());
    } catch (IllegalStateException timedOut) {
      NotRecoveredException reported =
          new NotRecoveredException(last.member, last.description, timeout);
      reported.addSuppressed(timedOut);
      throw reported;
    }
  }

  private Optional<Problem> findProblem() {
    Optional<Problem> problem = checkCoordinators().or(this::checkMembers).or(this::checkService);
    problem.ifPresent(description -> last = description);
    return problem;
  }

  private Optional<Problem> checkCoordinators() {
    for (int i : env.coordinators().present()) {
      String id = env.cluster().id(i);
      if (!env.cluster().isRunning(i)) {
        env.coordinators().ensureRunning(i);
        return serviceProblem(id + " had exited");
      }
      Optional<GetStatusResponse> status = env.cluster().localStatus(i);
      if (status.isEmpty() || status.get().getLeaderId().isEmpty()) {
        return serviceProblem(id + " is not serving");
      }
    }
    return Optional.empty();
  }

  private Optional<Problem> checkMembers() {
    for (MemberProcess member : env.members()) {
      if (!member.isRunning()) {
        member.ensureRunning();
        return memberProblem(member.id() + " had exited");
      }
    }
    return Optional.empty();
  }

  private Optional<Problem> checkService() {
    GetStatusResponse status;
    try {
      status = env.admin().read(stub -> stub.getStatus(GetStatusRequest.getDefaultInstance()));
    } catch (LeaderAdminClient.FailedException failure) {
      return serviceProblem(String.valueOf(failure.getMessage()));
    }
    Optional<String> override = new ActiveOverrides(env.admin()).clearOne(status);
    if (override.isPresent()) {
      return serviceProblem(override.get());
    }
    for (MemberProcess member : env.members()) {
      if (!isReady(member, status)) {
        return memberProblem(member.id() + " is not present and ready");
      }
    }
    for (GroupPlan groupPlan : env.groupPlans()) {
      Optional<Problem> problem = checkGroup(groupPlan, status);
      if (problem.isPresent()) {
        return problem;
      }
    }
    return Optional.empty();
  }

  private Optional<Problem> checkGroup(GroupPlan groupPlan, GetStatusResponse status) {
    Optional<Group> group =
        status.getGroupsList().stream()
            .filter(g -> g.getName().equals(groupPlan.name()))
            .findFirst();
    if (group.isEmpty()) {
      return serviceProblem(groupPlan.name() + " does not exist");
    }
    List<io.baton.proto.v1.Member> members =
        status.getMembersList().stream()
            .filter(m -> m.getGroup().equals(groupPlan.name()))
            .filter(m -> m.getPresence() == Presence.PRESENCE_PRESENT)
            .toList();
    return GroupFilledCheck.mismatch(group.get(), members)
        .flatMap(RecoveryCheck::serviceProblem)
        .or(() -> checkMemberViews(group.get()));
  }

  /**
   * Checks that each member considers itself active in exactly the leases that the cluster has
   * granted to it.
   */
  private Optional<Problem> checkMemberViews(Group group) {
    for (MemberProcess member : env.members()) {
      if (member.group().equals(group.getName())) {
        Map<Integer, Long> reported = new TreeMap<>();
        member.process().serving().forEach((slot, event) -> reported.put(slot, event.epoch()));
        Map<Integer, Long> held = new TreeMap<>();
        GroupFilledCheck.serving(group).values().stream()
            .filter(lease -> lease.getMember().equals(member.id()))
            .forEach(lease -> held.put(lease.getSlot(), lease.getEpoch()));
        if (!reported.equals(held)) {
          return serviceProblem(
              member.id() + " considers itself active in " + reported + ", but holds " + held);
        }
      }
    }
    return Optional.empty();
  }

  private static boolean isReady(MemberProcess member, GetStatusResponse status) {
    return status.getMembersList().stream()
        .filter(m -> m.getId().equals(member.id()))
        .anyMatch(m ->
            m.getPresence() == Presence.PRESENCE_PRESENT
                && m.getReadiness() == Readiness.READINESS_READY);
  }

  private static Optional<Problem> serviceProblem(String description) {
    return Optional.of(new Problem(false, description));
  }

  private static Optional<Problem> memberProblem(String description) {
    return Optional.of(new Problem(true, description));
  }
}
