package io.baton.jepsen.environment;

import io.baton.jepsen.cluster.Await;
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
  private record Missing(boolean member, String what) {}

  private final TestEnvironment scene;
  private Missing last = new Missing(false, "no response yet");

  RecoveryCheck(TestEnvironment scene) {
    this.scene = scene;
  }

  void await(Duration patience) throws InterruptedException {
    try {
      Await.until("the cluster to recover", patience, () -> findProblem().isEmpty());
    } catch (IllegalStateException inVain) {
      NotRecoveredException told = new NotRecoveredException(last.member, last.what, patience);
      told.addSuppressed(inVain);
      throw told;
    }
  }

  private Optional<Missing> findProblem() {
    Optional<Missing> missing = coordinators().or(this::checkMembers).or(this::service);
    missing.ifPresent(what -> last = what);
    return missing;
  }

  private Optional<Missing> coordinators() {
    for (int i : scene.coordinators().present()) {
      String id = scene.cluster().id(i);
      if (!scene.cluster().isRunning(i)) {
        scene.coordinators().ensureRunning(i);
        return whole(id + " had exited");
      }
      Optional<GetStatusResponse> status = scene.cluster().localStatus(i);
      if (status.isEmpty() || status.get().getLeaderId().isEmpty()) {
        return whole(id + " is not serving");
      }
    }
    return Optional.empty();
  }

  private Optional<Missing> checkMembers() {
    for (MemberProcess member : scene.members()) {
      if (!member.isRunning()) {
        member.ensureRunning();
        return memberProblem(member.id() + " had exited");
      }
    }
    return Optional.empty();
  }

  private Optional<Missing> service() {
    GetStatusResponse status;
    try {
      status = scene.admin().read(stub -> stub.getStatus(GetStatusRequest.getDefaultInstance()));
    } catch (LeaderAdminClient.FailedException failure) {
      return whole(String.valueOf(failure.getMessage()));
    }
    Optional<String> order = new ActiveOverrides(scene.admin()).takenBack(status);
    if (order.isPresent()) {
      return whole(order.get());
    }
    for (MemberProcess member : scene.members()) {
      if (!isReady(member, status)) {
        return memberProblem(member.id() + " is not present and ready");
      }
    }
    for (GroupPlan team : scene.teams()) {
      Optional<Missing> missing = checkGroup(team, status);
      if (missing.isPresent()) {
        return missing;
      }
    }
    return Optional.empty();
  }

  private Optional<Missing> checkGroup(GroupPlan team, GetStatusResponse status) {
    Optional<Group> group =
        status.getGroupsList().stream().filter(g -> g.getName().equals(team.name())).findFirst();
    if (group.isEmpty()) {
      return whole(team.name() + " does not exist");
    }
    List<io.baton.proto.v1.Member> members =
        status.getMembersList().stream()
            .filter(m -> m.getGroup().equals(team.name()))
            .filter(m -> m.getPresence() == Presence.PRESENCE_PRESENT)
            .toList();
    return GroupFilledCheck.missing(group.get(), members)
        .flatMap(RecoveryCheck::whole)
        .or(() -> knowing(group.get()));
  }

  /**
   * Checks that each member considers itself active in exactly the leases that the cluster has
   * granted to it.
   */
  private Optional<Missing> knowing(Group group) {
    for (MemberProcess member : scene.members()) {
      if (member.group().equals(group.getName())) {
        Map<Integer, Long> told = new TreeMap<>();
        member.process().serving().forEach((slot, event) -> told.put(slot, event.epoch()));
        Map<Integer, Long> held = new TreeMap<>();
        GroupFilledCheck.serving(group).values().stream()
            .filter(lease -> lease.getMember().equals(member.id()))
            .forEach(lease -> held.put(lease.getSlot(), lease.getEpoch()));
        if (!told.equals(held)) {
          return whole(member.id() + " considers itself active in " + told + ", but holds " + held);
        }
      }
    }
    return Optional.empty();
  }

  private static boolean isReady(MemberProcess member, GetStatusResponse status) {
    return status.getMembersList().stream()
        .filter(m -> m.getId().equals(member.id()))
        .anyMatch(
            m ->
                m.getPresence() == Presence.PRESENCE_PRESENT
                    && m.getReadiness() == Readiness.READINESS_READY);
  }

  private static Optional<Missing> whole(String what) {
    return Optional.of(new Missing(false, what));
  }

  private static Optional<Missing> memberProblem(String what) {
    return Optional.of(new Missing(true, what));
  }
}
