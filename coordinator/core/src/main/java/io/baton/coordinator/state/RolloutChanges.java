package io.baton.coordinator.state;

import io.baton.coordinator.state.model.ChangeCause;
import io.baton.coordinator.state.model.Lease;
import io.baton.coordinator.state.model.Member;
import io.baton.coordinator.state.model.PendingDelay;
import io.baton.coordinator.state.model.Rollout;
import io.baton.coordinator.state.policy.RolloutRules;
import io.baton.coordinator.state.spec.ReplayRule;
import io.baton.files.internal.fitness.TrackRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Records the outcome of each rollout ID's trial. Any grant to an untried ID is its trial. */
final class RolloutChanges {
  /**
   * The number of IDs beyond which those that no present member has are forgotten, oldest first.
   */
  private static final int KEPT = 16;

  private final ClusterState state;
  private final RoundChanges changes;

  RolloutChanges(ClusterState state, RoundChanges changes) {
    this.state = state;
    this.changes = changes;
  }

  /** Forgets the verdict on an earlier deployment of the member's ID, which makes it untried. */
  void onMemberJoined(Group group, Member member, @Nullable Member before) {
    RolloutRules rules = new RolloutRules(state, group);
    boolean interrupted =
        state.cluster().has(ReplayRule.TRACK_RECORDS)
            && before != null
            && before.incarnation().equals(member.incarnation())
            && rules.wasInterrupted(member);
    if (interrupted) {
      repeatTrialLater(group, member);
    } else if (rules.isRedeployed(member, before)) {
      forget(group, rules.idOf(member));
    }
  }

  /**
   * The release may itself have frozen its process, so it must not stop the holder at once again.
   */
  private void repeatTrialLater(Group group, Member member) {
    forget(group, new RolloutRules(state, group).idOf(member));
    long millis = TrackRecord.NEW.afterFailure().retryElsewhereMillis();
    changes.startDelay(member.group(), PendingDelay.Kind.RETRY, member.session(), millis);
  }

  private void forget(Group group, String id) {
    List<Rollout> others = new ArrayList<>(group.info().operating().rollouts());
    others.removeIf(each -> each.id().equals(id));
    changes.updateOperatingState(group.info().name(), operating -> operating.withRollouts(others));
  }

  void trialBegan(LeaseEvent.TrialBegan event) {
    record(state.requireGroup(event.group()), event.rollout(), Rollout.State.PENDING);
  }

  void onLeaseGranted(Group group, Member holder) {
    RolloutRules rules = new RolloutRules(state, group);
    if (holder.wantsRole() && rules.isUntried(holder)) {
      record(group, rules.idOf(holder), Rollout.State.PENDING);
    }
  }

  void onStartSucceeded(Group group, Lease lease) {
    Member holder = group.holder(lease);
    if (holder != null && holder.wantsRole()) {
      record(group, new RolloutRules(state, group).idOf(holder), Rollout.State.PASSED);
    }
  }

  /**
   * A member that leaves during its trial has failed it, because a program that exits at startup
   * often closes its agent. A lease can work without a record if it began below feature level 5.
   */
  void onLeaseEnded(Group group, Lease lease, ChangeCause cause) {
    Member holder = group.holder(lease);
    if (holder == null) {
      return;
    }
    RolloutRules rules = new RolloutRules(state, group);
    Rollout.State recorded = rules.recordedState(holder);
    if (lease.works() && recorded != Rollout.State.PASSED) {
      onStartSucceeded(group, lease);
    } else if (cause.mayBeOutage() && state.cluster().has(ReplayRule.TRACK_RECORDS)) {
      // The trial is repeated if the process is alive, which after an expiry its next join shows.
      if (cause == ChangeCause.LAPSED && rules.wasInterrupted(holder)) {
        repeatTrialLater(group, holder);
      }
    } else if (recorded == Rollout.State.PENDING && (cause.isFailure() || !cause.isHandover())) {
      record(group, rules.idOf(holder), Rollout.State.FAILED);
    }
  }

  private void record(Group group, String id, Rollout.State next) {
    Rollout rollout = new Rollout(id, next);
    List<Rollout> all = new ArrayList<>(group.info().operating().rollouts());
    if (id.isEmpty() || (!all.isEmpty() && all.get(all.size() - 1).equals(rollout))) {
      return;
    }
    RolloutRules rules = new RolloutRules(state, group);
    rules
        .membersNotPassed()
        .forEach(member -> changes.markAssignmentChanged(member.session(), member.group()));
    all.removeIf(each -> each.id().equals(id));
    Set<String> present =
        group.members().values().stream().map(rules::idOf).collect(Collectors.toSet());
    all.subList(0, Math.max(0, all.size() - KEPT)).removeIf(each -> !present.contains(each.id()));
    all.add(rollout);
    changes.updateOperatingState(group.info().name(), operating -> operating.withRollouts(all));
  }
}
