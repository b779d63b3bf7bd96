/* The coordinators, as one state machine. They see a member's reports at once, or at any later time. */

#define HOLDS(m)          (cluster.holder == m && cluster.epoch == member[m].epoch)
#define AGREEMENT_IS_HELD (cluster.holder != NOBODY && agreement.epoch == cluster.epoch)
/* The agreement's holder may still be active, although its lease has ended. */
#define AGREEMENT_IS_OPEN (agreement.acknowledged != 0 && !AGREEMENT_IS_HELD)

inline endAgreement() {
  agreement.holder = NOBODY; agreement.epoch = 0; agreement.acknowledged = 0; agreement.offered = 0;
  agreement.offer = 0; agreement.hasExpired = false
}

inline freeSlot() {
  cluster.holder = NOBODY; cluster.epoch = 0; cluster.sinceRenewal = 0
}

inline sendAssignment(m) {
  cluster.sinceRenewal = 0;
  clearAssignment(m);
  if
  :: !IS_USELESS(m, cluster.epoch) && HAS(running, m) ->
     toMember[m].epoch = cluster.epoch;
     toMember[m].validFor = TTL;
     toMember[m].acknowledged = (AGREEMENT_IS_HELD -> agreement.acknowledged : 0);
     toMember[m].offered = (AGREEMENT_IS_HELD -> agreement.offered : 0);
     toMember[m].offer = (AGREEMENT_IS_HELD -> agreement.offer : 0);
     toMember[m].inSync = cluster.inSync;
     toMember[m].afterPromises = PEER_RESTART && AGREEMENT_IS_OPEN
  :: else
  fi
}

/* ---- Leases and peer lists, by the rules of the lease model */

inline renew(m) {
  d_step { cluster.holder == m -> sendAssignment(m); printf("The cluster renews %c's lease\n", NAME(m)) }
}

inline expire() {
  d_step {
    cluster.holder != NOBODY && cluster.sinceRenewal >= TTL ->
    printf("The cluster expires %c's lease\n", NAME(cluster.holder));
    if
    :: AGREEMENT_IS_HELD && agreement.acknowledged == 0 -> endAgreement()
    :: AGREEMENT_IS_HELD && agreement.acknowledged != 0 -> agreement.hasExpired = true
    :: else
    fi;
    freeSlot()
  }
}

inline grant(m) {
  d_step {
    cluster.holder == NOBODY && lastEpoch < MAX_EPOCH && HAS(running, m) && member[m].phase != Active &&
    !cluster.isRestoring && !cluster.hasRestorePause && PROMISES_HAVE_ENDED(m) &&
    (!AGREEMENT_IS_OPEN || HAS(agreement.acknowledged, m)) &&
    (!SYNCHRONOUS || HAS(cluster.inSync, m) && !cluster.dataUnverified) ->
    endGivingUp();
    lastEpoch++;
    cluster.holder = m;
    cluster.epoch = lastEpoch;
    agreement.hasExpired = false;
    sendAssignment(m);
    printf("The cluster grants epoch %d to %c\n", lastEpoch, NAME(m))
  }
}

inline applyStartReport(m) {
  d_step {
    HOLDS(m) && member[m].phase == Active && AGREEMENT_IS_OPEN ->
    endAgreement();
    printf("The cluster learns that %c is active, and ends the earlier agreement\n", NAME(m))
  }
}

inline applyStopReport(m) {
  d_step {
    member[m].phase == Passive &&
    (cluster.holder == m && cluster.epoch <= member[m].epoch || agreement.holder == m && agreement.epoch <= member[m].epoch) ->
    if :: cluster.holder == m && cluster.epoch <= member[m].epoch -> freeSlot() :: else fi;
    if :: agreement.holder == m -> endAgreement() :: else fi;
    printf("The cluster learns that %c has stopped\n", NAME(m))
  }
}

/* C gets no list, so it never claims, like an old agent. */
inline offerPeers(m, peers) {
  d_step {
    m != C && offers < MAX_OFFERS && HOLDS(m) && member[m].phase == Active && !AGREEMENT_IS_OPEN &&
    agreement.offered != (peers) && ((peers) & ~running) == 0 ->
    offers++;
    agreement.holder = m;
    agreement.epoch = cluster.epoch;
    agreement.offered = (peers);
    agreement.offer = offers;
    printf("The cluster offers %c the peers", NAME(m)); printMembers(agreement.offered); printf("\n")
  }
}

inline applyPeersReport(m) {
  d_step {
    HOLDS(m) && AGREEMENT_IS_HELD && agreement.offer != 0 && member[m].reported == agreement.offer ->
    agreement.acknowledged = agreement.offered;
    agreement.offer = 0;
    printf("The cluster applies %c's acknowledgement of that list\n", NAME(m))
  }
}

inline joinRestartedPeer() {
  d_step {
    PEER_RESTART && HAS(running, C) && HAS(agreement.acknowledged, B) ->
    agreement.acknowledged = agreement.acknowledged & ~ONLY(B) | ONLY(C);
    printf("C's join proves that B is dead, and gives C its place on the list\n")
  }
}

/* ---- Claims. One that is deferred or refused changes nothing. */

inline accept(m) {
  cluster.holder = m;
  cluster.epoch = claimOf[m].epoch;
  /* Rule: the lists stay in force from the acceptance on, because the holder may never learn of it. */
  if :: !FOLLOWS(AcceptanceKeepsAgreement) -> endAgreement() :: else fi;
  sendAssignment(m);
  printf("The cluster accepts %c's claim of epoch %d\n", NAME(m), cluster.epoch);
  clearClaim(m)
}

inline acceptAfterExpiry(m) {
  d_step {
    claimOf[m].epoch != 0 && agreement.holder == m && agreement.epoch == claimOf[m].epoch && AGREEMENT_IS_OPEN &&
    /* Rule: the cluster that has the agreement accepts a claim only if it has granted nothing since the expiry. */
    (agreement.hasExpired || !FOLLOWS(LaterGrantRefusesClaim)) ->
    accept(m)
  }
}

/* Rule: a claim from before the end of a restore's wait is deferred, whenever it arrives. */
#define IS_LATE_ENOUGH(m) (!FOLLOWS(ClaimIsMadeAfterWait) || ENDED_WAIT_IS_KNOWN(m))
/* Rule: the wait of an earlier restore does not count. */
#define ENDED_WAIT_IS_KNOWN(m) \
    (FOLLOWS(WaitIsOfThisRestore) -> claimOf[m].afterWaitOfRestore == cluster.restores : claimOf[m].afterWaitOfRestore > 0)

inline acceptAfterRestore(m) {
  d_step {
    claimOf[m].epoch != 0 && claimOf[m].epoch <= cluster.highestLostEpoch && cluster.holder == NOBODY &&
    !cluster.isRestoring && IS_LATE_ENOUGH(m) &&
    /* Rule: a restored cluster accepts a claim only during its pause, which also means that it has granted nothing. */
    (cluster.hasRestorePause || !FOLLOWS(ClaimNeedsRestorePause)) ->
    cluster.hasRestorePause = false;
    cluster.dataUnverified = false;
    /* Rule: the claimant alone is in sync, because a standby that it waits for may not have caught up yet. */
    cluster.inSync = (SYNCHRONOUS -> ONLY(m) | (FOLLOWS(OnlyClaimantIsInSync) -> 0 : claimOf[m].standbys) : 0);
    agreement.holder = m;
    agreement.epoch = claimOf[m].epoch;
    agreement.acknowledged = claimOf[m].peers;
    agreement.offered = claimOf[m].peers;
    agreement.offer = 0;
    agreement.hasExpired = false;
    accept(m)
  }
}

/* ---- Restores */

/* Of the backup, only the setting matters: a restore keeps no lease, no agreement and no in-sync set. */
inline restore(backupHasSetting) {
  d_step {
    cluster.restores < MAX_RESTORES && (backupHasSetting || BACKUP_LACKS_SETTING) ->
    freeSlot();
    endAgreement();
    endGivingUp();
    clearClaim(A); clearClaim(B);
    cluster.restores++;
    cluster.restoreWait = TTL;
    cluster.isRestoring = true;
    cluster.hasRestorePause = backupHasSetting;
    cluster.highestLostEpoch = lastEpoch;
    cluster.inSync = 0;
    cluster.dataUnverified = SYNCHRONOUS;
    heardOfPromises = false;
    printf("The cluster is lost, and is restored from a backup\n")
  }
}

inline hearOfPromises(m) {
  d_step {
    cluster.isRestoring && !cluster.hasRestorePause && !cluster.holderIsGivenUp &&
    (claimOf[m].epoch != 0 || member[m].promised > 0) ->
    heardOfPromises = BACKUP_LACKS_SETTING;
    /* Rule: during the wait, a claim or the join of a peer that is promising pauses the group. */
    cluster.hasRestorePause = FOLLOWS(PromisesPauseTheGroup);
    printf("%c joins during the wait, with a claim or while it is promising\n", NAME(m))
  }
}

/* Rule: a holder counts as stopped only once its time to start again is over. */
#define HAS_STOPPED(m) (member[m].phase != Active && (member[m].phase != Lapsed || !FOLLOWS(OperatorWaitsOutGap)))
#define NOBODY_IS_ACTIVE (HAS_STOPPED(A) && HAS_STOPPED(B) && HAS_STOPPED(C))

/* The search leaves out the manual's exception: a holder of which the backup and the wait have shown nothing. */
inline endWait() {
  d_step {
    cluster.isRestoring && cluster.restoreWait == 0 &&
    (cluster.hasRestorePause || cluster.holderIsGivenUp || heardOfPromises || NOBODY_IS_ACTIVE) ->
    cluster.isRestoring = false;
    lastEndedWait = cluster.restores;
    heardOfPromises = false;
    printf("The restore's wait ends\n")
  }
}

/* ---- The operator, who is right about who has the data, and unless rash, about what has stopped */

inline giveUpHolder() {
  d_step {
    RASH_OPERATOR && cluster.holder == NOBODY && (cluster.hasRestorePause || AGREEMENT_IS_OPEN) ->
    cluster.hasRestorePause = false;
    endAgreement();
    cluster.holderIsGivenUp = true;
    awaitLastPromise();
    printf("An operator resumes the group or declares its holder dead, and checks nothing\n")
  }
}

inline confirmThatHolderHasStopped() {
  d_step {
    !RASH_OPERATOR && NOBODY_IS_ACTIVE && (cluster.hasRestorePause || AGREEMENT_IS_OPEN) ->
    cluster.hasRestorePause = false;
    if :: AGREEMENT_IS_OPEN -> endAgreement() :: else fi;
    printf("An operator confirms that no member is active, and resumes the group or fails it over\n")
  }
}

inline namePrimary(m) {
  d_step {
    cluster.dataUnverified && !cluster.isRestoring && NOBODY_IS_ACTIVE && HAS(haveAllWrites, m) ->
    cluster.dataUnverified = false;
    cluster.hasRestorePause = false;
    cluster.inSync = ONLY(m);
    printf("An operator names %c as the primary\n", NAME(m))
  }
}

/* ---- The in-sync set. The holder waits for a standby before it is added, and until it learns of its removal. */

inline changeInSync(m, standby) {
  d_step {
    SYNCHRONOUS && HOLDS(m) && member[m].phase == Active && HAS(member[m].awaited, standby) ->
    cluster.inSync = cluster.inSync ^ ONLY(standby);
    if
    :: HAS(cluster.inSync, standby) ->
       haveAllWrites = haveAllWrites | ONLY(standby);
       toMember[m].inSync = (toMember[m].epoch != 0 -> toMember[m].inSync | ONLY(standby) : 0)
    :: else
    fi;
    printf("%c changes the in-sync set to", NAME(m)); printMembers(cluster.inSync); printf("\n")
  }
}

#define NEXT(m) ((m + 1) % MEMBERS)
#define LAST(m) ((m + 2) % MEMBERS)

#define STEPS_FOR(m) \
  :: renew(m) \
  :: grant(m) \
  :: applyStartReport(m) \
  :: applyStopReport(m) \
  :: offerPeers(m, ONLY(NEXT(m))) \
  :: offerPeers(m, ONLY(LAST(m))) \
  :: offerPeers(m, ONLY(NEXT(m)) | ONLY(LAST(m))) \
  :: applyPeersReport(m) \
  :: acceptAfterExpiry(m) \
  :: acceptAfterRestore(m) \
  :: hearOfPromises(m) \
  :: join(m) \
  :: expireMember(m) \
  :: receiveFloor(m) \
  :: confirmEndOfPromises(m) \
  :: namePrimary(m) \
  :: changeInSync(m, NEXT(m)) \
  :: changeInSync(m, LAST(m))

#define STEPS_OF_CLUSTER \
  :: expire() \
  :: joinRestartedPeer() \
  :: restore(true) \
  :: restore(false) \
  :: endWait() \
  :: confirmThatHolderHasStopped() \
  :: giveUpHolder() \
  STEPS_FOR(A) \
  STEPS_FOR(B) \
  STEPS_FOR(C)
