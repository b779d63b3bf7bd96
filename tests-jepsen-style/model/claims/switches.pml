/* The rules that can be omitted, one at a time, with -DOMIT=NAME. Each is stated where FOLLOWS names it. */

mtype:Switch = {
  Nothing,
  ClaimNeedsValidLease, ClaimFreezesPeerLists, StoppedClaimantStaysStopped, AcceptanceKeepsAgreement,
  LaterGrantRefusesClaim, ClaimIsMadeAfterWait, WaitIsOfThisRestore, ClaimNeedsRestorePause, PromisesPauseTheGroup,
  OnlyClaimantIsInSync, PeersObeyFloor, GrantAwaitsPeers, ConfirmationNamesFloor, ConfirmationFollowsWait,
  GrantAwaitsLastPromise, OperatorWaitsOutGap
}

#ifndef OMIT
#define OMIT Nothing
#endif

#define FOLLOWS(rule) (OMIT != rule)
