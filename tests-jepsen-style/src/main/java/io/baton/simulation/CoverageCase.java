package io.baton.simulation;

import io.baton.simulation.invariant.AbortRestoresTheHolder;
import io.baton.simulation.invariant.AcknowledgedIsInHistory;
import io.baton.simulation.invariant.CallbacksArePaired;
import io.baton.simulation.invariant.CloseReportsNoFalseStop;
import io.baton.simulation.invariant.CommandsTakeEffectOnce;
import io.baton.simulation.invariant.DelaysAreRespected;
import io.baton.simulation.invariant.EnoughStayActive;
import io.baton.simulation.invariant.EpochNeverDecreases;
import io.baton.simulation.invariant.FenceHolds;
import io.baton.simulation.invariant.ForcedStopIsNeverClean;
import io.baton.simulation.invariant.HandoversWaitForTheHolder;
import io.baton.simulation.invariant.HealthyMembersKeepLeases;
import io.baton.simulation.invariant.HostsDrainSequentially;
import io.baton.simulation.invariant.Invariant;
import io.baton.simulation.invariant.IsolatedLeaderStepsDown;
import io.baton.simulation.invariant.LocksAreHeldOnce;
import io.baton.simulation.invariant.NeverActiveTwiceUnderOneEpoch;
import io.baton.simulation.invariant.NewLeaderGivesGrace;
import io.baton.simulation.invariant.NewestStreamWins;
import io.baton.simulation.invariant.NoEarlyExpiry;
import io.baton.simulation.invariant.NothingAcknowledgedIsLost;
import io.baton.simulation.invariant.OldAgentsAreRevoked;
import io.baton.simulation.invariant.OldCoordinatorsStayCompatible;
import io.baton.simulation.invariant.OneHolderPerSlot;
import io.baton.simulation.invariant.OnlyLaterKeepalivesConfirm;
import io.baton.simulation.invariant.PeersKeepPromises;
import io.baton.simulation.invariant.PolicyIsRespected;
import io.baton.simulation.invariant.ReleasesEndInTime;
import io.baton.simulation.invariant.ReplicasAgree;
import io.baton.simulation.invariant.RevisionHasNoGaps;
import io.baton.simulation.invariant.SlotIsFilledInTime;
import io.baton.simulation.invariant.StoppedEpochIsNeverRevived;
import io.baton.simulation.invariant.StoppingWorkIsCovered;
import io.baton.simulation.invariant.StoppingWorkIsLeftAlone;
import io.baton.simulation.invariant.ValidLeaseIsCovered;
import io.baton.simulation.invariant.WatchesMatchHistory;

/** The interesting cases of each promise: a run that met none of them has shown little. */
public enum CoverageCase {
  EXPIRED(OneHolderPerSlot.class, "lease lost by expiry"),
  DISCONNECTED(OneHolderPerSlot.class, "lease lost by a broken connection, where a group wants it"),
  ENDED_AT_DEADLINE(OneHolderPerSlot.class, "agent ended at its own deadline"),
  PAUSED_PAST_DEADLINE(OneHolderPerSlot.class, "holder woke after its deadline"),
  HANDED_OVER(OneHolderPerSlot.class, "lease moved when its holder had stopped"),
  FORCED(OneHolderPerSlot.class, "handover forced, the holder did not say that it stopped"),
  HANDOVER_OUTLIVED_LEADER(OneHolderPerSlot.class, "handover interrupted by a change of leader"),
  TAKEN_OVER(OneHolderPerSlot.class, "takeover without proof of death"),
  PROVEN_DEAD(OneHolderPerSlot.class, "takeover with proof of death"),
  TWIN_REFUSED(OneHolderPerSlot.class, "twin with a foreign proof refused"),
  COPIED_PROOF_REFUSED(
      OneHolderPerSlot.class, "twin with a copy of the living one's proof refused"),
  LATE_JOIN(OneHolderPerSlot.class, "join of a process that was dead when it arrived"),
  SELF_DEMOTION_REPORTED(OneHolderPerSlot.class, "lease revoked since its holder had lapsed"),

  EXPIRY_OVERTAKEN(ValidLeaseIsCovered.class, "expiry rejected, a later renewal stood"),
  TAKEOVER_OVERTAKEN(ValidLeaseIsCovered.class, "takeover rejected, the old session had renewed"),
  TTL_LOWERED(ValidLeaseIsCovered.class, "TTL lowered while a longer one was counted on"),
  TTL_HELD_TWICE(ValidLeaseIsCovered.class, "TTL lowered again before the last had settled"),
  TTL_SETTLED(ValidLeaseIsCovered.class, "lowered TTL settled"),
  RENEWED_UNDER_REVOCATION(ValidLeaseIsCovered.class, "keepalive acknowledged, the lease revoked"),

  PEER_PROMISED(PeersKeepPromises.class, "member promised to start nothing"),
  PEER_REFUSED(PeersKeepPromises.class, "member did not promise"),
  RELIED_ON_PEERS(PeersKeepPromises.class, "look at an active that had its peers' word only"),
  HOLDER_VOUCHED_DEAD(PeersKeepPromises.class, "operator vouched that the last holder was dead"),

  SILENT_HOLDER_TIMED(SlotIsFilledInTime.class, "look at a slot whose holder's time was just up"),
  VERDICT_AFTER_LOST_TIME(NoEarlyExpiry.class, "verdict of a leader that had lost time"),
  DEAF_LEADER(
      IsolatedLeaderStepsDown.class, "leader that no majority answered was about to step down"),

  SUSPENDED_HOLDER(OnlyLaterKeepalivesConfirm.class, "holder's machine suspended"),
  SUSPENDED_IN_FLIGHT(
      OnlyLaterKeepalivesConfirm.class, "keepalive from before a suspension acknowledged after it"),

  SUSPENDED_JOINING(
      OnlyLaterKeepalivesConfirm.class, "join from before a suspension answered after it"),

  RELEASE_REQUESTED(HandoversWaitForTheHolder.class, "planned move began with a release request"),
  WAITED_MANY_TTLS(
      HandoversWaitForTheHolder.class, "requested stop finished after more than 3 TTLs"),
  FORCED_AT_DEADLINE(HandoversWaitForTheHolder.class, "request forced at demote-deadline"),
  ABORTED_AT_DEADLINE(HandoversWaitForTheHolder.class, "request aborted at demote-deadline"),
  FORCED_BY_OPERATOR(HandoversWaitForTheHolder.class, "request forced by an operator"),
  SWITCHED_WITHOUT_WAITING(HandoversWaitForTheHolder.class, "forced switchover revoked at once"),
  ENABLED_BY_RAISE(
      HandoversWaitForTheHolder.class, "requests enabled for a member that joined before level 3"),
  TASK_IN_FLIGHT(StoppingWorkIsLeftAlone.class, "release waited for a task in flight"),
  RESIGNED_SLOWLY(StoppingWorkIsLeftAlone.class, "resignation finished after more than 3 TTLs"),
  CLOSED_SLOWLY(StoppingWorkIsLeftAlone.class, "close finished after more than 3 TTLs"),
  RELEASE_INTERRUPTED(StoppingWorkIsLeftAlone.class, "work of a release interrupted"),
  EXPIRED_DURING_REQUEST(StoppingWorkIsCovered.class, "holder expired during a release"),
  RESUMED_AFTER_ABORT(AbortRestoresTheHolder.class, "holder resumed under the same epoch"),
  ABORTED_BY_OPERATOR(AbortRestoresTheHolder.class, "request aborted by an operator"),
  REQUEST_OBSOLETE(AbortRestoresTheHolder.class, "request withdrawn because its reason was gone"),
  REGAINED_AFTER_ABORT(
      StoppedEpochIsNeverRevived.class, "holder that was in onPassive at an abort got a new epoch"),
  REVOKED_AFTER_ABORT(ReleasesEndInTime.class, "holder revoked one demote-deadline after an abort"),
  FIRST_AGENT_REVOKED(OldAgentsAreRevoked.class, "planned move of a 0.1.0 agent at level 3"),
  SECOND_AGENT_REVOKED(OldAgentsAreRevoked.class, "planned move of a 0.2.0 agent at level 3"),
  REVOKED_AT_FIRST_LEVEL(OldAgentsAreRevoked.class, "planned move of a current agent at level 1"),
  REVOKED_AT_SECOND_LEVEL(OldAgentsAreRevoked.class, "planned move of a current agent at level 2"),
  CLOSE_GAVE_UP(CloseReportsNoFalseStop.class, "close timed out while a lease was in use"),
  CLEAN_STOP(ForcedStopIsNeverClean.class, "stop recorded as clean"),
  FORCED_STOP(ForcedStopIsNeverClean.class, "stop that was cut short recorded as forced"),
  GRANTED(EpochNeverDecreases.class, "lease granted"),
  GRANTED_AFTER_RECREATION(EpochNeverDecreases.class, "lease granted in a group made again"),
  GRANTED_BY_NEW_LEADER(EpochNeverDecreases.class, "first grant in a new term"),

  STALE_WRITE_REFUSED(FenceHolds.class, "stale write refused"),
  LATE_WRITE_ACCEPTED(FenceHolds.class, "write by one who is active no more, and nobody else yet"),
  WORKED_ON(FenceHolds.class, "write of an active past its deadline, where its group wants it"),
  OVERLAP(FenceHolds.class, "two active at a time, where promise 1 is given up"),

  RESUMED(NeverActiveTwiceUnderOneEpoch.class, "holder kept its lease on a new stream"),
  REPEATED_GRANT(NeverActiveTwiceUnderOneEpoch.class, "grant ordered again after it had ended"),

  STALE_OPEN_IGNORED(NewestStreamWins.class, "an older stream's open ignored"),
  OLD_STREAM_IGNORED(NewestStreamWins.class, "message of an older stream ignored"),

  PROMOTION_FAILED(CallbacksArePaired.class, "onActive failed"),
  PROMOTION_TIMED_OUT(CallbacksArePaired.class, "onActive took too long"),
  ENDED_WHILE_STARTING(CallbacksArePaired.class, "ended while onActive ran"),
  RESIGNED(CallbacksArePaired.class, "holder gave its lease back"),
  SERVICE_FAILED(CallbacksArePaired.class, "holder reported that its service had failed"),
  EMERGENCY(CallbacksArePaired.class, "emergency hook"),

  WATCH_RESUMED(RevisionHasNoGaps.class, "watch resumed on a coordinator that came back"),
  WATCH_READ_OLD(RevisionHasNoGaps.class, "watch read history from the store"),
  WATCH_SLOW(RevisionHasNoGaps.class, "slow watch took more when it was ready"),

  WATCH_COMPACTED(WatchesMatchHistory.class, "watch told COMPACTED"),
  WATCH_PASSED_OVER(WatchesMatchHistory.class, "watch of one group not told of another's change"),
  WATCH_OVER_SNAPSHOT(WatchesMatchHistory.class, "watch told of what came with a snapshot"),

  SNAPSHOT_INSTALLED(ReplicasAgree.class, "snapshot installed"),
  RESTARTED_FROM_SNAPSHOT(ReplicasAgree.class, "coordinator restarted from a snapshot"),
  TAIL_KEPT(ReplicasAgree.class, "un-synced tail of a log survived a crash"),
  TAIL_DROPPED(ReplicasAgree.class, "un-synced tail of a log lost with the power"),
  TAIL_OVERWRITTEN(ReplicasAgree.class, "uncommitted tail replaced by another leader's"),

  UPGRADED(OldCoordinatorsStayCompatible.class, "process replaced by one of the new version"),
  WENT_BACK(
      OldCoordinatorsStayCompatible.class, "process replaced by one of the old version again"),
  LEVEL_RAISED(OldCoordinatorsStayCompatible.class, "feature level raised"),
  RAISED_TWO_LEVELS(OldCoordinatorsStayCompatible.class, "feature level raised from 1 to 3"),
  RAISED_DURING_HANDOVER(
      OldCoordinatorsStayCompatible.class, "feature level raised to 3 during a handover"),

  READ_BY_NEW_LEADER(NothingAcknowledgedIsLost.class, "read answered by a new leader"),
  READ_REFUSED(NothingAcknowledgedIsLost.class, "read refused by one who leads no more"),
  OUTLIVED_ITS_LEADER(NothingAcknowledgedIsLost.class, "round committed by a later leader"),

  CHANGE_FOUND(AcknowledgedIsInHistory.class, "command answered, and its change found"),
  NOTHING_TO_CHANGE(AcknowledgedIsInHistory.class, "command answered that had nothing to change"),
  ANSWERED_AFTER_DOUBT(AcknowledgedIsInHistory.class, "command answered, unknown at first"),

  RETRY_ANSWERED(CommandsTakeEffectOnce.class, "retry got the first answer"),
  ANSWERED_TWICE(CommandsTakeEffectOnce.class, "both tries of a command answered"),
  OUTCOME_UNKNOWN(CommandsTakeEffectOnce.class, "outcome unknown, asked again"),

  LEADER_CHANGED(NewLeaderGivesGrace.class, "leader changed"),
  EXPIRED_AFTER_GRACE(NewLeaderGivesGrace.class, "expiry by a leader within two TTLs of its start"),
  STEPPED_DOWN_FOR_ITS_DISK(HealthyMembersKeepLeases.class, "step-down for a stalled disk"),
  STEPPED_DOWN_UNHEARD(HealthyMembersKeepLeases.class, "step-down, no majority answered"),
  LEADER_LOST(HealthyMembersKeepLeases.class, "leader struck, TTL safe"),
  ALL_STRUCK(HealthyMembersKeepLeases.class, "all coordinators struck at once"),
  LEADER_UNHEARD(HealthyMembersKeepLeases.class, "leader heard no agent for a while"),
  SUSPECTED_ITSELF(
      HealthyMembersKeepLeases.class, "leader suspected itself (ten sessions or more)"),

  WAIT_OVER(DelaysAreRespected.class, "wait over, its time had passed"),
  MOVED_AFTER_COOL_DOWN(DelaysAreRespected.class, "lease moved that could have stayed"),
  GRANTED_AFTER_LOCK_DELAY(DelaysAreRespected.class, "slot granted after its lock delay"),

  GRANTED_BY_OPERATOR(PolicyIsRespected.class, "slot that waited granted by an operator's word"),
  FORMER_HOLDER_BACK(PolicyIsRespected.class, "slot that waited granted to who had held it"),
  DECISION_WITHHELD(PolicyIsRespected.class, "failover that was only recorded"),
  FLAPPED(PolicyIsRespected.class, "flap budget used up"),
  LISTENER_REFUSED(PolicyIsRespected.class, "member refused that is made for one slot"),

  LEFT_IN_TURN(
      HostsDrainSequentially.class, "lease taken from a drained host after another group's"),

  LOCK_HELD(LocksAreHeldOnce.class, "lock held"),
  LOCK_SHARED(LocksAreHeldOnce.class, "lock held by several, as they permit"),
  LOCK_WAITED_FOR(LocksAreHeldOnce.class, "lock held after a time in its queue"),
  LOCK_LOST(LocksAreHeldOnce.class, "lock not valid any more when it was released"),
  TAKEN_FROM_FEW(EnoughStayActive.class, "lease taken where no fewer may be active");

  private final Class<? extends Invariant> invariant;
  private final String text;

  CoverageCase(Class<? extends Invariant> invariant, String text) {
    this.invariant = invariant;
    this.text = text;
  }

  /** The promise that it puts to the test. */
  String invariant() {
    return invariant.getSimpleName();
  }

  @Override
  public String toString() {
    return text;
  }
}
