package io.baton.simulation;

import io.baton.simulation.invariant.AcknowledgedIsInHistory;
import io.baton.simulation.invariant.CallbacksArePaired;
import io.baton.simulation.invariant.CloseReportsNoFalseStop;
import io.baton.simulation.invariant.CommandsTakeEffectOnce;
import io.baton.simulation.invariant.CommittedEntriesSurvive;
import io.baton.simulation.invariant.DelaysAreRespected;
import io.baton.simulation.invariant.DueTimesAreAccountedFor;
import io.baton.simulation.invariant.DueTimesAreNotFarAhead;
import io.baton.simulation.invariant.DueTimesStartOnce;
import io.baton.simulation.invariant.EachDiskIsOneVoter;
import io.baton.simulation.invariant.EpochNeverDecreases;
import io.baton.simulation.invariant.FailoversEndInTime;
import io.baton.simulation.invariant.FenceHolds;
import io.baton.simulation.invariant.ForcedStopIsNeverClean;
import io.baton.simulation.invariant.GroupsKeepWorking;
import io.baton.simulation.invariant.HandoversWaitForTheHolder;
import io.baton.simulation.invariant.HealthyHoldersKeepRoles;
import io.baton.simulation.invariant.HealthyMembersKeepLeases;
import io.baton.simulation.invariant.Invariant;
import io.baton.simulation.invariant.LockHoldersFitPermits;
import io.baton.simulation.invariant.LockWaitsForRemainingTime;
import io.baton.simulation.invariant.LostDisksCreateNoCluster;
import io.baton.simulation.invariant.MinimalAgentsAreRevoked;
import io.baton.simulation.invariant.NeverActiveTwiceUnderOneEpoch;
import io.baton.simulation.invariant.NewLeaderGivesGrace;
import io.baton.simulation.invariant.NewestStreamWins;
import io.baton.simulation.invariant.NoEarlyExpiry;
import io.baton.simulation.invariant.NothingAcknowledgedIsLost;
import io.baton.simulation.invariant.OneHolderPerSlot;
import io.baton.simulation.invariant.OnlyLaterKeepalivesConfirm;
import io.baton.simulation.invariant.OnlyTheDeadAreReported;
import io.baton.simulation.invariant.OtherSlotsAreServed;
import io.baton.simulation.invariant.PeersKeepPromises;
import io.baton.simulation.invariant.PersistentTasksRunOnce;
import io.baton.simulation.invariant.ProgramsRunUnderLeases;
import io.baton.simulation.invariant.RecoversInTime;
import io.baton.simulation.invariant.ReplacedDisksNeverCount;
import io.baton.simulation.invariant.ReplicasAgree;
import io.baton.simulation.invariant.RestoredClustersWait;
import io.baton.simulation.invariant.RevisionHasNoGaps;
import io.baton.simulation.invariant.StatusShowsOutages;
import io.baton.simulation.invariant.StoppedEpochIsNeverRevived;
import io.baton.simulation.invariant.StoppingWorkIsCovered;
import io.baton.simulation.invariant.StoppingWorkIsNotInterrupted;
import io.baton.simulation.invariant.SubscribersSeeTrueViews;
import io.baton.simulation.invariant.SuccessorWaitsForTheWork;
import io.baton.simulation.invariant.ValidLeaseIsCovered;
import io.baton.simulation.invariant.WatchesMatchHistory;
import io.baton.simulation.invariant.replication.BestCopyIsPromoted;
import io.baton.simulation.invariant.replication.DiscardedWritesAreReported;
import io.baton.simulation.invariant.replication.HandoversLoseNoWrites;
import io.baton.simulation.invariant.replication.InSyncLimitsHold;
import io.baton.simulation.invariant.replication.InSyncMembersHaveEveryWrite;
import io.baton.simulation.invariant.replication.LineagesAreComplete;
import io.baton.simulation.invariant.replication.OnePrimaryAcknowledges;
import io.baton.simulation.invariant.replication.OnlyTheHolderLeads;
import io.baton.simulation.invariant.replication.PositionsAreFresh;
import io.baton.simulation.invariant.replication.SynchronousWritesSurvive;
import io.baton.simulation.invariant.replication.WipedDataIsNotPromoted;

/**
 * The situations that exercise each invariant. A run in which none of an invariant's cases occurs
 * is weak evidence that the invariant holds.
 */
public enum CoverageCase {
  EXPIRED(OneHolderPerSlot.class, "lease expired"),
  ENDED_AT_DEADLINE(OneHolderPerSlot.class, "agent stopped at its own deadline"),
  PAUSED_PAST_DEADLINE(OneHolderPerSlot.class, "holder resumed from a pause after its deadline"),
  HANDED_OVER(OneHolderPerSlot.class, "lease handed over after its holder stopped"),
  FORCED(OneHolderPerSlot.class, "handover forced without a stop report from the holder"),
  HANDOVER_OUTLIVED_LEADER(OneHolderPerSlot.class, "handover interrupted by a leader change"),
  TAKEN_OVER(OneHolderPerSlot.class, "takeover without proof of death"),
  PROVEN_DEAD(OneHolderPerSlot.class, "takeover with proof of death"),
  TWIN_REFUSED(OneHolderPerSlot.class, "twin rejected with a proof of death for another process"),
  COPIED_PROOF_REFUSED(
      OneHolderPerSlot.class, "twin rejected with a copied proof that names the live process"),
  LATE_JOIN(OneHolderPerSlot.class, "join arrived after its sender had died"),
  SELF_DEMOTION_REPORTED(
      OneHolderPerSlot.class, "lease revoked because its holder reported a lapse"),

  EXPIRY_OVERTAKEN(ValidLeaseIsCovered.class, "expiry rejected because of a later renewal"),
  TAKEOVER_OVERTAKEN(
      ValidLeaseIsCovered.class, "takeover rejected because the old session had renewed"),
  TTL_LOWERED(ValidLeaseIsCovered.class, "TTL lowered while agents relied on the longer TTL"),
  TTL_HELD_TWICE(
      ValidLeaseIsCovered.class, "TTL lowered again before the previous change had settled"),
  TTL_SETTLED(ValidLeaseIsCovered.class, "lowered TTL settled"),
  RENEWED_UNDER_REVOCATION(ValidLeaseIsCovered.class, "keepalive acknowledged for a revoked lease"),

  PEER_PROMISED(PeersKeepPromises.class, "peer promised not to become active"),
  PEER_REFUSED(PeersKeepPromises.class, "peer declined to promise"),
  RELIED_ON_PEERS(PeersKeepPromises.class, "active member relied only on its peers' promises"),
  STARTED_AFTER_GAP(
      NeverActiveTwiceUnderOneEpoch.class, "holder started again when its peers promised again"),
  LEASE_RESUMED(EpochNeverDecreases.class, "holder resumed its lease"),
  RESUMED_AFTER_RESTORE(RestoredClustersWait.class, "holder resumed its lease after a restore"),
  PRIMARY_RESUMED_AFTER_RESTORE(
      RestoredClustersWait.class, "primary resumed its lease after a restore"),
  WORKING_HOLDER_GIVEN_UP(PeersKeepPromises.class, "operator gave up a holder that was working"),
  HOLDER_VOUCHED_DEAD(PeersKeepPromises.class, "operator declared the last holder dead"),

  RECOVERY_TIMED(RecoversInTime.class, "recovery from a single fault timed"),
  VERDICT_AFTER_LOST_TIME(
      NoEarlyExpiry.class,
      "expiry or takeover proposed after the leader's lease clock had stalled"),

  SUSPENDED_HOLDER(OnlyLaterKeepalivesConfirm.class, "holder's machine suspended"),
  SUSPENDED_IN_FLIGHT(
      OnlyLaterKeepalivesConfirm.class, "keepalive sent before a suspension acknowledged after it"),

  SUSPENDED_JOINING(
      OnlyLaterKeepalivesConfirm.class,
      "response to a join sent before a suspension arrived after it"),

  RELEASE_REQUESTED(HandoversWaitForTheHolder.class, "planned move began with a release request"),
  WAITED_MANY_TTLS(
      HandoversWaitForTheHolder.class, "requested stop finished after more than 3 TTLs"),
  FORCED_AT_DEADLINE(HandoversWaitForTheHolder.class, "request forced at demote-deadline"),
  INTERRUPTED_AT_DEADLINE(HandoversWaitForTheHolder.class, "work interrupted at demote-deadline"),
  STALLED(HandoversWaitForTheHolder.class, "work outlasted a second demote-deadline"),
  GIVEN_UP(HandoversWaitForTheHolder.class, "automatic move given up"),
  STOP_REPEATED(SuccessorWaitsForTheWork.class, "onPassive threw more than once"),
  WORK_OVERLAPPED(SuccessorWaitsForTheWork.class, "successor started beside running work"),
  ABORTED_AT_DEADLINE(HandoversWaitForTheHolder.class, "request aborted at demote-deadline"),
  FORCED_BY_OPERATOR(HandoversWaitForTheHolder.class, "request forced by an operator"),
  SWITCHED_WITHOUT_WAITING(HandoversWaitForTheHolder.class, "forced switchover revoked at once"),
  TASK_IN_FLIGHT(StoppingWorkIsNotInterrupted.class, "release waited for a task in flight"),
  RESIGNED_SLOWLY(
      StoppingWorkIsNotInterrupted.class, "resignation finished after more than 3 TTLs"),
  CLOSED_SLOWLY(StoppingWorkIsNotInterrupted.class, "close finished after more than 3 TTLs"),
  RELEASE_INTERRUPTED(StoppingWorkIsNotInterrupted.class, "work of a release interrupted"),
  EXPIRED_DURING_REQUEST(StoppingWorkIsCovered.class, "holder expired during a release"),
  RESUMED_AFTER_ABORT(StoppedEpochIsNeverRevived.class, "holder resumed under the same epoch"),
  REVOKED_AFTER_ABORT(
      HandoversWaitForTheHolder.class, "holder revoked one demote-deadline after an abort"),
  MINIMAL_AGENT(MinimalAgentsAreRevoked.class, "stream of an agent that lacks optional parts"),
  MINIMAL_AGENT_REVOKED(MinimalAgentsAreRevoked.class, "planned move of a minimal agent"),
  CLOSE_GAVE_UP(CloseReportsNoFalseStop.class, "close timed out while a lease was in use"),
  CLEAN_STOP(ForcedStopIsNeverClean.class, "stop recorded as clean"),
  FORCED_STOP(ForcedStopIsNeverClean.class, "stop that was cut short recorded as forced"),
  GRANTED(EpochNeverDecreases.class, "lease granted"),
  GRANTED_AFTER_RECREATION(EpochNeverDecreases.class, "lease granted in a re-created group"),
  GRANTED_BY_NEW_LEADER(EpochNeverDecreases.class, "first grant in a new term"),

  STALE_WRITE_REFUSED(FenceHolds.class, "stale write rejected"),
  WOKEN_WRITE_REFUSED(FenceHolds.class, "write of work that had hung rejected"),
  LATE_WRITE_ACCEPTED(FenceHolds.class, "late write accepted before any successor had written"),
  WORKED_ON(FenceHolds.class, "write past the deadline, as the group's policy allows"),
  OVERLAP(FenceHolds.class, "two members active at once while guarantee 1 does not apply"),

  RESUMED(NeverActiveTwiceUnderOneEpoch.class, "holder kept its lease on a new stream"),
  REPEATED_GRANT(NeverActiveTwiceUnderOneEpoch.class, "grant delivered again after it had ended"),

  STALE_OPEN_IGNORED(NewestStreamWins.class, "open request of an older stream ignored"),
  OLD_STREAM_IGNORED(NewestStreamWins.class, "message on an older stream ignored"),

  PROMOTION_FAILED(CallbacksArePaired.class, "onActive failed"),
  BROKEN_START(CallbacksArePaired.class, "a broken member was promoted"),
  LISTENER_REFUSED(
      CallbacksArePaired.class, "join rejected because the listener supports only one slot"),
  PROMOTION_TIMED_OUT(CallbacksArePaired.class, "onActive timed out"),
  ENDED_WHILE_STARTING(CallbacksArePaired.class, "lease ended while onActive was running"),
  RESIGNED(CallbacksArePaired.class, "holder resigned"),
  SERVICE_FAILED(CallbacksArePaired.class, "holder reported that its service had failed"),
  EMERGENCY(CallbacksArePaired.class, "emergency hook called"),

  WATCH_RESUMED(RevisionHasNoGaps.class, "watch resumed on a restarted coordinator"),
  WATCH_READ_OLD(RevisionHasNoGaps.class, "watch read history from the store"),
  WATCH_SLOW(RevisionHasNoGaps.class, "slow watch resumed after backpressure"),

  WATCH_COMPACTED(WatchesMatchHistory.class, "watch received COMPACTED"),
  WATCH_SKIPPED_OTHER_GROUP(WatchesMatchHistory.class, "group watch skipped another group's event"),
  WATCH_OVER_SNAPSHOT(
      WatchesMatchHistory.class, "installed snapshot contained new events for watches"),

  SNAPSHOT_INSTALLED(ReplicasAgree.class, "snapshot installed"),
  RESTARTED_FROM_SNAPSHOT(ReplicasAgree.class, "coordinator restarted from a snapshot"),
  TAIL_KEPT(ReplicasAgree.class, "unsynced log tail survived a crash"),
  TAIL_DROPPED(ReplicasAgree.class, "unsynced log tail lost in a power failure"),
  TAIL_OVERWRITTEN(ReplicasAgree.class, "uncommitted log tail overwritten by another leader"),

  READ_BY_NEW_LEADER(NothingAcknowledgedIsLost.class, "read served by a new leader"),
  READ_REFUSED(NothingAcknowledgedIsLost.class, "read rejected by a deposed leader"),
  OUTLIVED_ITS_LEADER(NothingAcknowledgedIsLost.class, "round committed by a later leader"),

  CHANGE_FOUND(
      AcknowledgedIsInHistory.class, "command acknowledged and its change found in the history"),
  NOTHING_TO_CHANGE(AcknowledgedIsInHistory.class, "command acknowledged without a change"),
  ANSWERED_AFTER_DOUBT(
      AcknowledgedIsInHistory.class, "command acknowledged after an unknown outcome"),

  RETRY_ANSWERED(CommandsTakeEffectOnce.class, "retry received the original response"),
  ANSWERED_TWICE(
      CommandsTakeEffectOnce.class, "two attempts of a command both received a response"),
  OUTCOME_UNKNOWN(CommandsTakeEffectOnce.class, "command retried after an unknown outcome"),

  LEADER_CHANGED(NewLeaderGivesGrace.class, "leader changed"),
  EXPIRED_AFTER_GRACE(
      NewLeaderGivesGrace.class, "expiry proposed within two TTLs of a leader change"),
  STEPPED_DOWN_FOR_ITS_DISK(
      HealthyMembersKeepLeases.class, "leader stepped down because its disk stalled"),
  STEPPED_DOWN_UNHEARD(
      HealthyMembersKeepLeases.class, "leader stepped down because no majority responded"),
  LEADER_LOST(HealthyMembersKeepLeases.class, "fault injected into the leader under the safe TTL"),
  ALL_STRUCK(HealthyMembersKeepLeases.class, "fault injected into all coordinators at once"),
  LEADER_UNHEARD(HealthyMembersKeepLeases.class, "leader cut off from all agents"),
  SUSPECTED_ITSELF(
      HealthyMembersKeepLeases.class, "leader transferred leadership to avoid a mass expiry"),

  WAIT_OVER(DelaysAreRespected.class, "delay ended after its full duration"),
  GRANTED_AFTER_LOCK_DELAY(DelaysAreRespected.class, "slot granted after its lock delay"),

  LOCK_HELD(LockHoldersFitPermits.class, "lock held"),
  LOCK_SHARED(LockHoldersFitPermits.class, "lock shared by several holders within its permits"),
  LOCK_WAITED_FOR(LockHoldersFitPermits.class, "lock acquired after queueing"),
  LOCK_LOST(LockHoldersFitPermits.class, "lock already lost when it was released"),
  LOCK_REVOKED(LockWaitsForRemainingTime.class, "lock released by an operator"),
  LOCK_GRANTED_AFTER_REMAINING(
      LockWaitsForRemainingTime.class,
      "lock granted while a holder worked past its remaining time"),
  PERSISTENT_TASK_OUTLIVED_SESSION(
      PersistentTasksRunOnce.class, "task kept its persistent lock without a session"),
  PERSISTENT_TASK_OVERRAN(
      PersistentTasksRunOnce.class, "task started beside one that was past its maximum hold time"),

  JOB_STARTED(DueTimesStartOnce.class, "run started"),
  JOB_RETRIED(DueTimesStartOnce.class, "run retried"),
  JOB_WITHDRAWN(DueTimesStartOnce.class, "claim withdrawn before its run started"),
  JOB_DELETED(DueTimesStartOnce.class, "run record deleted by an operator"),
  JOB_FAILED(DueTimesAreAccountedFor.class, "run reported as failed"),
  JOB_INTERRUPTED(DueTimesAreAccountedFor.class, "run reported as interrupted"),
  JOB_MISSED(DueTimesAreAccountedFor.class, "due time reported as missed"),
  JOB_FAR_AHEAD(DueTimesAreNotFarAhead.class, "request for a due time far ahead of the leader"),

  MAJORITY_WIPED(CommittedEntriesSurvive.class, "majority of the disks empty at once"),
  ELECTED_DURING_SWAP(CommittedEntriesSurvive.class, "leader elected under a joint configuration"),
  ELECTED_AFTER_REJOIN(CommittedEntriesSurvive.class, "leader elected on a replacement disk"),
  REJOINED(EachDiskIsOneVoter.class, "voter replaced by a new disk"),
  REJOIN_RESUMED(EachDiskIsOneVoter.class, "interrupted rejoin resumed"),
  WRONG_RECIPIENT(EachDiskIsOneVoter.class, "message for another disk's voter rejected"),
  OLD_DISK_BEFORE_SWAP(
      ReplacedDisksNeverCount.class, "old disk returned while it was still a voter"),
  REGISTERED_LATE(ReplacedDisksNeverCount.class, "swapped disk registered by a later attempt"),
  REJOIN_REFUSED(ReplacedDisksNeverCount.class, "rejoin refused"),
  EXITED_AS_REPLACED(ReplacedDisksNeverCount.class, "coordinator exited on a replaced disk"),

  STANDBY_ADDED(InSyncMembersHaveEveryWrite.class, "standby added to the in-sync set"),
  IN_SYNC_WIPED(InSyncMembersHaveEveryWrite.class, "data of an in-sync member wiped"),
  STANDBY_REMOVED(InSyncLimitsHold.class, "member removed from the in-sync set"),
  FAILOVER_OF_TWO(SynchronousWritesSurvive.class, "synchronous failover with two members"),
  FAILOVER_OF_THREE(SynchronousWritesSurvive.class, "synchronous failover with three members"),
  LOSS_ACCEPTED(SynchronousWritesSurvive.class, "writes lost with an operator's consent"),
  TWO_PRIMARIES(
      OnePrimaryAcknowledges.class, "promotion while an old primary still accepted writes"),
  UNEXPECTED_PRIMARY(OnePrimaryAcknowledges.class, "primary without a lease demoted"),
  DATA_HANDED_OVER(HandoversLoseNoWrites.class, "planned handover to another copy"),
  RETURNED_TO_PRIMARY(HandoversLoseNoWrites.class, "lease returned to the former primary"),
  CATCH_UP_TIMED_OUT(HandoversLoseNoWrites.class, "successor missed catch-up-deadline"),
  NO_FINAL_OFFSET(HandoversLoseNoWrites.class, "planned move ended without a final offset"),
  REPLICA_REWOUND(LineagesAreComplete.class, "diverged copy rewound"),
  REPLICA_CLONED(LineagesAreComplete.class, "copy replaced by a clone"),
  FOLLOWED_EARLY(OnlyTheHolderLeads.class, "replica followed a holder before its promotion"),
  FOLLOW_INTERRUPTED(OnlyTheHolderLeads.class, "follow call interrupted"),
  CHOSEN_EARLY(PositionsAreFresh.class, "member chosen before the end of position-wait"),
  LINEAGE_DECIDED(BestCopyIsPromoted.class, "later lineage outranked a higher offset"),
  ASYNCHRONOUS_LOSS(BestCopyIsPromoted.class, "writes lost in an asynchronous failover"),
  PROMOTED_DETACHED(BestCopyIsPromoted.class, "copy promoted after it had detached"),
  COPIES_COMPARED(BestCopyIsPromoted.class, "copy with fewer writes passed over"),
  UNSEEN_WRITES_LOST(BestCopyIsPromoted.class, "better copy passed over because of unseen writes"),
  DISCARD_REPORTED(DiscardedWritesAreReported.class, "grant discarded reported writes"),
  WAITED_FOR_COPIES(InSyncLimitsHold.class, "write acknowledged with min-in-sync above 1"),
  SET_WAS_FULL(InSyncLimitsHold.class, "max-in-sync kept a member out of the set"),
  ROLLED_BACK(WipedDataIsNotPromoted.class, "copy rolled back under its data ID"),
  WIPED_PASSED_OVER(WipedDataIsNotPromoted.class, "wiped copy passed over"),
  GRANT_CROSSED_WIPE(
      WipedDataIsNotPromoted.class, "chosen copy wiped before its agent got the grant"),

  EXTENSION_REFUSED(ValidLeaseIsCovered.class, "extension refused"),
  BARRIER_CONSENTED(ValidLeaseIsCovered.class, "voter consented to a barrier"),
  BARRIER_REFUSED(ValidLeaseIsCovered.class, "voter held up a barrier"),
  ASKED_DURING_SWAP(ValidLeaseIsCovered.class, "extension requested in a joint configuration"),
  ASKED_AFTER_RESTORE(ValidLeaseIsCovered.class, "extension requested from a restored cluster"),
  OUTLIVED_OTHER_GROUP(
      ValidLeaseIsCovered.class,
      "lease stayed valid when one in another group of its agent lapsed"),
  EXTENDED_SEVERAL_GROUPS(ValidLeaseIsCovered.class, "one extension covered several groups"),
  LEFT_ONE_GROUP(ValidLeaseIsCovered.class, "holder left one of its agent's groups"),

  RELAYED(HealthyHoldersKeepRoles.class, "stream accepted through a relay"),
  EXTENDED(HealthyHoldersKeepRoles.class, "extension confirmed"),
  EXTENDED_WHILE_BLOCKED(
      HealthyHoldersKeepRoles.class, "extension confirmed while the core thread was blocked"),
  ASKED_FOR_LOCK(HealthyHoldersKeepRoles.class, "extension requested for a lock or job run"),
  ASKED_FOR_GRANT(HealthyHoldersKeepRoles.class, "extension requested for a waiting grant"),
  EXTENDED_TO_THE_LIMIT(HealthyHoldersKeepRoles.class, "holder stopped at lease.max-ttl"),
  STOPPED_UNDER_EXEMPTION(
      HealthyHoldersKeepRoles.class, "healthy holder stopped under an exemption"),

  RESTORED_TWICE(RestoredClustersWait.class, "backup from before an earlier restore restored"),
  WORKED_WHILE_DISK_WAS_EMPTY(
      LostDisksCreateNoCluster.class, "holder worked until a lost disk was restored"),
  GRANTED_AFTER_SHORT_WAIT(RestoredClustersWait.class, "lease granted after a shortened wait"),

  BAD_SLOT_IN_BATCH(OtherSlotsAreServed.class, "bad slot failed a call with other slots"),
  BAD_SLOT_RETRIED(OtherSlotsAreServed.class, "bad slot failed alone"),

  VIEW_STALE(SubscribersSeeTrueViews.class, "subscriber told that its view is stale"),
  VIEW_MERGED(SubscribersSeeTrueViews.class, "slow subscriber got several changes at once"),
  VIEW_FROM_LAGGARD(
      SubscribersSeeTrueViews.class,
      "subscriber reached a coordinator that is behind or leaderless"),

  FAILURE_STAYED_UNREPORTED(
      FailoversEndInTime.class, "failure stayed unreported for a TTL while the log committed"),
  FAILOVER_OUTLASTED_LEADERS(
      FailoversEndInTime.class, "failover outlasted more than three leaders"),
  ELECTED_AMONG_FIVE(FailoversEndInTime.class, "leader elected among five coordinators"),
  STOPPED_FOR_OTHER_ROLE(
      HealthyHoldersKeepRoles.class, "holder stopped because it could not report a failure"),

  FAILED_LATE(GroupsKeepWorking.class, "work hung or failed after its start had settled"),
  MEMBER_HUNG(GroupsKeepWorking.class, "member reported that it hangs"),
  SLOT_HUNG(GroupsKeepWorking.class, "hang cost only its slot"),
  STANDBY_WAITED(GroupsKeepWorking.class, "slot idle beside a member that could work"),
  OUTAGE_SHOWN(StatusShowsOutages.class, "status of a group in which nobody works"),

  PROGRAM_STARTED(ProgramsRunUnderLeases.class, "supervised program started"),
  PROGRAM_STOPPED_SLOWLY(ProgramsRunUnderLeases.class, "supervised program was slow to stop"),
  PROGRAM_HUNG(ProgramsRunUnderLeases.class, "supervised program was seen to hang"),
  PROGRAM_GIVEN_UP(ProgramsRunUnderLeases.class, "supervisor gave up on its program"),
  PROGRAM_KILLED_BY_GUARD(
      ProgramsRunUnderLeases.class, "guard killed the program of a paused supervisor"),

  CRASH_REPORTED(OnlyTheDeadAreReported.class, "lease ended by a crash report"),
  REPORTED_AFTER_RESTART(
      OnlyTheDeadAreReported.class, "crash report accepted after the member's restart");

  private final Class<? extends Invariant> invariant;
  private final String text;

  CoverageCase(Class<? extends Invariant> invariant, String text) {
    this.invariant = invariant;
    this.text = text;
  }

  /** Returns the name of the invariant that this case exercises. */
  String invariant() {
    return invariant.getSimpleName();
  }

  @Override
  public String toString() {
    return text;
  }
}
