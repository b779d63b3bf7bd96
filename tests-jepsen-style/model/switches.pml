/* The rules that can be omitted, one at a time, with -DOMIT=NAME. Each is stated where FOLLOWS names it. */

mtype:Switch = {
  Nothing,

  /* Renewal, expiry and revocation */
  AcknowledgeAfterCommit, RenewalFromSendTime, StopAtDeadline, ExpireAfterTtl, RenewalVoidsExpiry,
  NewLeaderWaits, OldTtlPassesFirst, AssignmentBeforeAck, EpochStartsOnce, FreezeDeadline,
  ReportAfterStop, FreeAfterTtl,

  /* Extensions and the barrier */
  ExtensionByMajority, ExtensionFromSendTime, ExtensionLimit, RestartRestoresFloor,
  RestartAssumesExtension, BarrierBeforeExpiry, BarrierBeforeFreeing, BarrierBeforeSettling,
  BarrierByMajority, BarrierUsesOldTtl, ConsentAfterTtl, ConsentRaisesFloor, ConsentNeedsDisk,
  VoterChangeEndsTickets, VoterChangeDelaysBarrier,

  /* Peers' promises */
  GrantOnlyToListedPeers, RelyOnAcknowledgedList, EmptyListEndsReliance, AskAcknowledgedList,
  AskLaterLists, NewPeersPromiseFirst, StoppingHolderStillRelies, PromiseFromSendTime, KeepPromise,
  KeepPredecessorsPromise,

  /* A start after a gap */
  ReportedStopIsFinal, PeerRemembersEpochs,

  /* The time of a failover */
  BarrierStopsFailedHolder
}

#ifndef OMIT
#define OMIT Nothing
#endif

#define FOLLOWS(rule) (OMIT != rule)
