/* The agents. Each can be a holder, and a peer of another holder. */

/* An assignment for a lease that has stopped has no effect, so the model does not keep it. */
#define IS_USELESS(m, e) (FOLLOWS(StoppedClaimantStaysStopped) && member[m].phase == Passive && (e) <= member[m].epoch)

inline markStopped(m) {
  member[m].phase = Passive;
  member[m].confirmedFor = 0; member[m].validFor = 0; member[m].allPromisedFor = 0; member[m].afterPromises = false;
  member[m].asked = 0; member[m].reported = 0; member[m].awaited = 0;
  member[m].acknowledged = (FOLLOWS(ClaimNeedsValidLease) -> 0 : member[m].acknowledged);
  if :: IS_USELESS(m, toMember[m].epoch) -> clearAssignment(m) :: else fi
}

inline lapse(m) {
  if
  :: HOLDER_RESTART && member[m].acknowledged != 0 -> member[m].phase = Lapsed
  :: else -> markStopped(m)
  fi
}

/* This also stands for a refused claim, a crash, an old agent that has lost its membership, and a gap that lasts. */
inline stop(m) {
  d_step { member[m].phase != Passive -> markStopped(m); printf("%c stops\n", NAME(m)) }
}

inline start(m) {
  d_step {
    member[m].phase == Granted && member[m].confirmedFor > 0 && member[m].promised == 0 &&
    (member[m].predecessorPromised == 0 || !member[m].afterPromises) ->
    member[m].phase = Active;
    member[m].afterPromises = false;
    highestStartedEpoch = MAX(highestStartedEpoch, member[m].epoch);
    printf("%c becomes active under epoch %d\n", NAME(m), member[m].epoch)
  }
}

inline applyPeerLists(m) {
  member[m].allPromisedFor = ((toMember[m].offered & ~member[m].asked) != 0 -> 0 : member[m].allPromisedFor);
  member[m].acknowledged = toMember[m].acknowledged;
  member[m].asked = toMember[m].acknowledged | toMember[m].offered;
  /* As in the lease model, a list is acknowledged only if its peers have promised for as long as the holder relies. */
  member[m].reported =
    (member[m].validFor <= MAX(member[m].confirmedFor, member[m].allPromisedFor) -> toMember[m].offer : 0)
}

inline receiveAssignment(m) {
  d_step {
    toMember[m].epoch != 0 && HAS(running, m) && member[m].phase != Lapsed ->
    if
    /* Rule: a claim may be accepted after its holder has stopped, but the holder never starts that epoch again. */
    :: toMember[m].epoch > member[m].epoch && member[m].phase != Active ||
       toMember[m].epoch == member[m].epoch && member[m].phase == Passive && !FOLLOWS(StoppedClaimantStaysStopped) ->
       member[m].phase = Granted;
       member[m].epoch = toMember[m].epoch;
       member[m].confirmedFor = 0; member[m].validFor = 0
    :: else
    fi;
    if
    :: toMember[m].epoch == member[m].epoch && member[m].phase != Passive ->
       member[m].confirmedFor = MAX(member[m].confirmedFor, toMember[m].validFor);
       member[m].validFor = MAX(member[m].validFor, member[m].confirmedFor);
       member[m].afterPromises = toMember[m].afterPromises && member[m].phase == Granted;
       member[m].awaited = toMember[m].inSync & ~ONLY(m);
       applyPeerLists(m)
    :: else
    fi;
    printf("%c receives its assignment for epoch %d\n", NAME(m), toMember[m].epoch);
    clearAssignment(m)
  }
}

/* Rule: a peer gives no promise to an epoch below the floor that the cluster has sent it. */
#define OBEYS_FLOOR(peer, m) (member[m].epoch >= member[peer].floor || !FOLLOWS(PeersObeyFloor))
#define CAN_PROMISE(peer, m) (!HAS(member[m].asked, peer) || \
    HAS(running, peer) && (member[peer].phase == Passive || member[peer].phase == Lapsed) && \
    member[peer].epoch <= member[m].epoch && OBEYS_FLOOR(peer, m))
#define ASKS_FOR_PROMISES(m) ((member[m].phase == Active || member[m].phase == Lapsed) && member[m].acknowledged != 0)

/* One step, because a delayed or missing response only shortens what the holder gets. */
inline collectPromises(m) {
  d_step {
    ASKS_FOR_PROMISES(m) && member[m].promised == 0 && CAN_PROMISE(A, m) && CAN_PROMISE(B, m) && CAN_PROMISE(C, m) ->
    member[m].phase = Active;
    for (i : 0 .. MEMBERS - 1) {
      member[i].promised = (HAS(member[m].asked, i) -> PROMISE : member[i].promised)
    }
    i = 0;
    member[m].allPromisedFor = PROMISE;
    member[m].validFor = MAX(member[m].validFor, PROMISE);
    printf("%c gets promises from", NAME(m)); printMembers(member[m].asked); printf("\n")
  }
}

inline claim(m) {
  d_step {
    /* Rule: a holder claims its lease only while that is valid. */
    (member[m].phase == Active || !FOLLOWS(ClaimNeedsValidLease)) && member[m].acknowledged != 0 &&
    !(cluster.holder == m && cluster.epoch == member[m].epoch) ->
    claimOf[m].epoch = member[m].epoch;
    claimOf[m].peers = member[m].acknowledged;
    claimOf[m].standbys = member[m].awaited;
    claimOf[m].afterWaitOfRestore = lastEndedWait;
    /* Rule: once it has claimed, the holder takes no peer list from its ended membership, so it asks those that it named. */
    if :: FOLLOWS(ClaimFreezesPeerLists) -> clearAssignment(m) :: else fi;
    printf("%c claims epoch %d\n", NAME(m), member[m].epoch)
  }
}

inline restartAsC(m) {
  d_step {
    /* The search leaves out a peer that dies after the operator's order, without having joined. */
    PEER_RESTART && m == B && HAS(running, B) && (!cluster.holderIsGivenUp || HAS(cluster.joined, B)) ->
    markStopped(B);
    clearAssignment(B);
    member[B].promised = 0;
    member[C].predecessorPromised = PROMISE;
    running = ONLY(A) | ONLY(C);
    printf("B crashes, and restarts as C\n")
  }
}

/* ---- Synchronous replication */

inline write(m) {
  d_step {
    SYNCHRONOUS && member[m].phase == Active ->
    haveAllWrites = haveAllWrites & (ONLY(m) | member[m].awaited);
    printf("%c acknowledges a write, which is on", NAME(m)); printMembers(haveAllWrites); printf("\n")
  }
}

inline beginAdmission(m, standby) {
  d_step {
    SYNCHRONOUS && member[m].phase == Active && !HAS(member[m].awaited, standby) ->
    member[m].awaited = member[m].awaited | ONLY(standby);
    printf("%c begins to wait for %c\n", NAME(m), NAME(standby))
  }
}

#define STEPS_OF_MEMBER(m) \
  :: stop(m) \
  :: start(m) \
  :: receiveAssignment(m) \
  :: collectPromises(m) \
  :: claim(m) \
  :: restartAsC(m) \
  :: write(m) \
  :: beginAdmission(m, (m + 1) % MEMBERS) \
  :: beginAdmission(m, (m + 2) % MEMBERS)
