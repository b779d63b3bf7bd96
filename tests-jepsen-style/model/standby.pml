/* The agents of the other members (GroupMemberState, GivenPromises). Their own sessions never expire, so a successor
 * may start at the earliest moment, and then stays active unless it leaves. */

inline promise(me) {
  d_step {
    HAS(runningPeers, me) && HAS(promiseRequest.unanswered, me) && !standby[me].hasGrant ->
    standby[me].promised = PROMISE;
    promiseRequest.unanswered = promiseRequest.unanswered & ~ONLY(me);
    promiseRequest.promised = promiseRequest.promised | ONLY(me);
    if
    /* Rule 43: a promise permits a start after a gap only if the peer cannot have forgotten a later epoch. */
    :: START_AFTER_GAP && (!standby[me].hasRejoined || !FOLLOWS(PeerRemembersEpochs)) ->
       promiseRequest.permitRestart = promiseRequest.permitRestart | ONLY(me)
    :: else
    fi;
    printStandby(me); printf(" promises not to become active for %d ticks\n", PROMISE)
  }
}

inline receiveGrant(me) {
  d_step {
    HAS(runningPeers, me) && cluster.successor == me && !standby[me].hasGrant ->
    standby[me].hasGrant = true;
    standby[me].afterPromises = cluster.acknowledged.peers != 0;
    printStandby(me); printf(" receives the grant\n")
  }
}

inline takeOver(me) {
  d_step {
    HAS(runningPeers, me) && standby[me].hasGrant && !standby[me].isActive &&
    /* Rule 27: a peer starts no lease until its promises have expired. */
    (standby[me].promised == 0 || !FOLLOWS(KeepPromise)) &&
    /* Rule 27: while the last holder may be running, a new process assumes that its predecessor has just promised. */
    (standby[me].predecessorPromised == 0 || !standby[me].afterPromises || !FOLLOWS(KeepPredecessorsPromise)) ->
    standby[me].isActive = true;
    printStandby(me); printf(" becomes active\n")
  }
}

inline restartAsB2(me) {
  d_step {
    PEER_RESTART && me == B && HAS(runningPeers, B) && cluster.successor != B ->
    runningPeers = runningPeers & ~ONLY(B) | ONLY(B2);
    standby[B].promised = 0;
    standby[B2].predecessorPromised = PROMISE;
    printf("Standby B crashes, and restarts as B2\n")
  }
}

/* The process keeps its incarnation, but not its state in the group. Its start as the successor ends A's agreement. */
inline leaveAndRejoin(me) {
  d_step {
    PEER_REJOIN && me == B && HAS(runningPeers, B) && !standby[B].hasRejoined ->
    if :: standby[B].isActive -> setList(cluster.offered, 0, 0); setList(cluster.acknowledged, 0, 0) :: else fi;
    cluster.successor = (cluster.successor == B -> NOBODY : cluster.successor);
    standby[B].isActive = false; standby[B].hasGrant = false; standby[B].afterPromises = false;
    standby[B].promised = 0;
    standby[B].predecessorPromised = PROMISE;
    standby[B].hasRejoined = true;
    printf("Standby B leaves the group, and joins it again\n")
  }
}

#define THIS_PEER (_pid - 1)   /* the holder is process 0 */

active [PEERS] proctype Standby() {
  do
  :: promise(THIS_PEER)
  :: receiveGrant(THIS_PEER)
  :: takeOver(THIS_PEER)
  :: restartAsB2(THIS_PEER)
  :: leaveAndRejoin(THIS_PEER)
  od
}
