/* The agent of member A, which has been granted the slot. */

#define IS_RUNNING (holder.phase != Stopped)

/* ---- The lease (LeaseTable, LeaseLifecycle) */

inline start() {
  d_step {
    /* Rule 13: a member is never activated twice under one epoch. */
    (holder.phase == Waiting || holder.phase == Stopped && !FOLLOWS(EpochStartsOnce)) && holder.deadline > 0 ->
    holder.phase = Active;
    holder.leaseDeadline = holder.deadline;
    printf("A becomes active\n")
  }
}

inline extendLeaseTo(newDeadline) {
  if
  /* Rule 16: the deadline of a lease that is revoked or given up is frozen. */
  :: holder.phase == Active || holder.phase == Stopping && !FOLLOWS(FreezeDeadline) ->
     holder.leaseDeadline = MAX(holder.leaseDeadline, newDeadline)
  :: else
  fi
}

inline moveDeadline(newDeadline) {
  holder.deadline = MAX(holder.deadline, newDeadline);
  extendLeaseTo(holder.deadline)
}

inline markStopped() {
  holder.phase = Stopped;
  holder.leaseDeadline = 0;
  holder.reportsStop = true;
  if :: FOLLOWS(EpochStartsOnce) -> forgetLease() :: else fi
}

inline markLapsed() {
  holder.phase = Lapsed;
  hasStartedAgain = false;
  /* Rule 43: a holder starts again only if it has not reported its stop. */
  holder.reportsStop = !FOLLOWS(ReportedStopIsFinal)
}

inline endLease() {
  if
  :: holder.phase == Waiting || holder.phase == Lapsed -> markStopped()
  :: holder.phase == Active ->
     holder.phase = Stopping;
     /* Rule 16: the holder reports its stop only when its work has ended. */
     holder.reportsStop = !FOLLOWS(ReportAfterStop)
  :: else
  fi
}

inline giveUp() {
  d_step { holder.phase == Active -> endLease(); printf("A gives up its lease, and begins to stop\n") }
}

inline finishStopping() {
  d_step { holder.phase == Stopping -> markStopped(); printf("A has stopped\n"); clearScratch() }
}

/* Part of each tick. */
inline enforceDeadline() {
  if
  /* Rule 15: a watchdog makes the member passive at the deadline. */
  :: (holder.phase == Active || holder.phase == Stopping) && holder.leaseDeadline == 0 && FOLLOWS(StopAtDeadline) ->
     if :: START_AFTER_GAP && holder.phase == Active && holder.acknowledged.peers -> markLapsed() :: else -> markStopped() fi;
     printf("A stops at its deadline\n")
  :: else
  fi
}

/* ---- Peer lists and promises (PeerReliance, PeerAgreementState) */

/* Rule 25: the holder relies on promises only if it knows that the coordinators enforce a list. */
#define LIST_IS_ENFORCED (FOLLOWS(RelyOnAcknowledgedList) -> holder.acknowledged.peers : holder.newest.peers)
/* Rule 25: an empty list restricts no grant, so the holder relies on no promise once it has been offered one. */
#define MAY_RELY (LIST_IS_ENFORCED && (holder.newest.peers || !FOLLOWS(EmptyListEndsReliance)))

inline findRequiredPeers() {
  /* Rule 26: the holder needs a promise from each peer on the last list that it knows to be acknowledged. */
  required = (FOLLOWS(AskAcknowledgedList) -> holder.acknowledged.peers : holder.newest.peers);
  for (i : 0 .. MAX_PEER_LISTS) {
    /* Rule 26: it also needs one from each peer on a later list, which may be acknowledged by now. */
    required = required | (FOLLOWS(AskLaterLists) -> holder.laterLists[i] : 0)
  }
}

/* Sets "until" to the deadline that all required peers have promised. */
inline findPromisedDeadline() {
  findRequiredPeers();
  until = (MAY_RELY -> PROMISE : 0);
  for (i : 0 .. PEERS - 1) {
    until = (HAS(required, i) -> MIN(until, holder.promisedBy[i]) : until)
  }
}

inline applyPeerLists() {
  setList(holder.acknowledged, toHolder.acknowledged.revision, toHolder.acknowledged.peers);
  holder.hasEverRelied = holder.hasEverRelied || MAY_RELY;
  holder.laterLists[toHolder.offered.revision] = toHolder.offered.peers;
  for (i : 0 .. MAX_PEER_LISTS) {
    holder.laterLists[i] = (toHolder.offered.revision && i > holder.acknowledged.revision -> holder.laterLists[i] : 0)
  }
  if
  :: toHolder.offered.revision > holder.acknowledged.revision ->
     setList(holder.newest, toHolder.offered.revision, toHolder.offered.peers)
  :: else -> setList(holder.newest, holder.acknowledged.revision, holder.acknowledged.peers)
  fi
}

/* Rule 26: renewals do not cover a frozen deadline, which may have come from promises. */
#define FROZEN_ON_PROMISES (holder.phase == Stopping && holder.hasEverRelied && FOLLOWS(StoppingHolderStillRelies))
#define RELIES_ON_PROMISES (holder.phase == Active && holder.leaseDeadline > holder.deadline || FROZEN_ON_PROMISES)

/* Part of each step that delivers a message to A. */
inline acknowledgePeers() {
  findPromisedDeadline();
  extendLeaseTo(until);
  if
  :: IS_RUNNING && holder.reportedRevision != holder.newest.revision &&
     /* Rule 26: it acknowledges a list only if all peers have promised for as long as it already relies on promises. */
     (!RELIES_ON_PROMISES || holder.leaseDeadline <= until || !FOLLOWS(NewPeersPromiseFirst)) ->
     holder.reportedRevision = holder.newest.revision;
     printf("A reports that it acknowledges peer list %d\n", holder.reportedRevision)
  :: else
  fi
}

inline requestPromises() {
  d_step {
    (holder.phase == Active || holder.phase == Lapsed) && MAY_RELY ->
    findRequiredPeers();
    promiseRequest.deadline = PROMISE;
    promiseRequest.unanswered = required;
    promiseRequest.promised = 0;
    promiseRequest.permitRestart = 0;
    printf("A requests promises from"); printPeers(required); printf("\n");
    clearScratch()
  }
}

inline receivePromise(peer) {
  d_step {
    HAS(promiseRequest.promised, peer) ->
    promiseRequest.promised = promiseRequest.promised & ~ONLY(peer);
    /* Rule 27: a promise counts from the time at which its request was sent. */
    holder.promisedBy[peer] = (FOLLOWS(PromiseFromSendTime) -> promiseRequest.deadline : PROMISE);
    holder.permitRestart = holder.permitRestart & ~ONLY(peer) | promiseRequest.permitRestart & ONLY(peer);
    findPromisedDeadline();
    extendLeaseTo(until);
    printf("A receives the promise of"); printPeers(ONLY(peer));
    printf("; its lease has %d tick(s) left\n", holder.leaseDeadline);
    acknowledgePeers();
    forgetUselessRequests();
    clearScratch()
  }
}

/* A starts at any time after the promises have arrived, for as long as they last. The step does nothing without them. */
inline startAgain() {
  d_step {
    holder.phase == Lapsed ->
    findPromisedDeadline();
    if
    :: until > 0 && (required & ~holder.permitRestart) == 0 ->
       holder.phase = Active;
       holder.leaseDeadline = MAX(until, holder.deadline);
       hasStartedAgain = true;
       printf("A becomes active again\n")
    :: else
    fi;
    clearScratch()
  }
}

/* A reaches a coordinator, or its time to start again is over. */
inline reportLapse() {
  d_step { holder.phase == Lapsed -> markStopped(); printf("A reports its stop\n"); clearScratch() }
}

/* ---- Renewals (AgentCore, MessageHandler) */

inline sendKeepalive() {
  d_step {
    IS_RUNNING && cluster.renewals < MAX_RENEWALS ->
    keepalive.inFlight = true;
    keepalive.age = 0;
    printf("A sends a keepalive\n")
  }
}

inline applyAssignment() {
  printf("A receives its assignment: the lease is %e", toHolder.lease);
  if
  :: toHolder.offered.revision ->
     printf(", list %d is offered, and list %d is acknowledged", toHolder.offered.revision, toHolder.acknowledged.revision)
  :: else
  fi;
  printf("\n");
  applyPeerLists();
  if :: toHolder.lease == Revoked -> endLease() :: else fi
}

inline applyAcknowledgement() {
  /* Rule 11: the deadline is the keepalive's send time plus the TTL. */
  until = (FOLLOWS(RenewalFromSendTime) -> MAX(toHolder.ttl - toHolder.keepaliveAge, 0) : toHolder.ttl);
  moveDeadline(until);
  holder.ticket = toHolder.ticket;
  holder.ticketTtl = toHolder.ttl;
  holder.extensionLimit = MAX(MAX_TTL - toHolder.keepaliveAge, 0);
  printf("A receives the acknowledgement with ticket %d; its deadline is in %d tick(s)\n", holder.ticket, holder.deadline)
}

inline receiveFromLeader() {
  d_step {
    toHolder.lease || toHolder.ticket ->
    if :: toHolder.lease -> applyAssignment() :: else fi;
    if :: toHolder.ticket -> applyAcknowledgement() :: else fi;
    acknowledgePeers();
    clearStream();
    clearScratch()
  }
}

inline clearStream() {
  toHolder.lease = 0;
  setList(toHolder.offered, 0, 0);
  setList(toHolder.acknowledged, 0, 0);
  toHolder.ticket = 0;
  toHolder.ttl = 0;
  toHolder.keepaliveAge = 0
}

/* ---- Extensions (ExtensionRequests) */

/* Rule 21: no extension reaches further than lease.max-ttl from the acknowledged keepalive. */
#define EXTENDED_DEADLINE \
    (MAX_TTL && FOLLOWS(ExtensionLimit) -> MIN(holder.ticketTtl, holder.extensionLimit) : holder.ticketTtl)

inline requestExtension() {
  d_step {
    EXTENSIONS && IS_RUNNING && EXTENDED_DEADLINE > holder.deadline ->
    extension.ticket = holder.ticket;
    extension.deadline = EXTENDED_DEADLINE;
    extension.votes = 0;
    extension.unreportedFailure = holder.hasFailed;
    printf("A asks to extend ticket %d\n", extension.ticket)
  }
}

/* A stays active, because it may have other roles, and tells the voters in each later request. */
inline failWithoutReport() {
  d_step { FAILURE && IS_RUNNING && !holder.hasFailed -> holder.hasFailed = true; printf("A's service fails\n") }
}

/* Rule 21: an extension needs a majority of the ticket's voters. */
#define IS_CONFIRMED (FOLLOWS(ExtensionByMajority) -> IS_MAJORITY(extension.votes) : extension.votes != 0)

inline receiveExtension() {
  d_step {
    IS_CONFIRMED ->
    /* Rule 21: the acknowledgement counts again from the time at which the request was sent. */
    until = (FOLLOWS(ExtensionFromSendTime) -> extension.deadline : EXTENDED_DEADLINE);
    moveDeadline(until);
    printf("A receives the extension; its deadline is in %d tick(s)\n", holder.deadline);
    extension.deadline = 0;
    acknowledgePeers();
    forgetUselessRequests();
    clearScratch()
  }
}

/* ---- Not part of the protocol: these clear what can have no more effect, so that equivalent states are equal. */

inline forgetLease() {
  holder.deadline = 0;
  holder.ticket = 0; holder.ticketTtl = 0; holder.extensionLimit = 0;
  setList(holder.acknowledged, 0, 0); setList(holder.newest, 0, 0); holder.hasEverRelied = false;
  for (i : 0 .. MAX_PEER_LISTS) { holder.laterLists[i] = 0 }
  for (i : 0 .. PEERS - 1) { holder.promisedBy[i] = 0 }
  holder.permitRestart = 0; hasStartedAgain = false;
  keepalive.inFlight = false; keepalive.age = 0;
  clearStream();
  extension.deadline = 0; promiseRequest.deadline = 0;
  forgetUselessRequests()
}

inline forgetUselessRequests() {
  if
  :: extension.deadline == 0 -> extension.ticket = 0; extension.votes = 0; extension.unreportedFailure = false
  :: else
  fi;
  if
  :: promiseRequest.deadline == 0 || (promiseRequest.unanswered | promiseRequest.promised) == 0 ->
     promiseRequest.deadline = 0; promiseRequest.unanswered = 0; promiseRequest.promised = 0;
     promiseRequest.permitRestart = 0
  :: else
  fi
}

active proctype Holder() {
  do
  :: start()
  :: giveUp()
  :: finishStopping()
  :: sendKeepalive()
  :: receiveFromLeader()
  :: failWithoutReport()
  :: requestExtension()
  :: receiveExtension()
  :: requestPromises()
  :: receivePromise(B)
  :: receivePromise(C)
  :: receivePromise(B2)
  :: startAgain()
  :: reportLapse()
  od
}
