/* The time between an operator's order that gives up the last holder, and the next grant. */

inline awaitLastPromise() {
  /* Rule: after the order, and after an awaited member has gone, the grant waits for the duration of a promise. */
  cluster.lastPromise = (FOLLOWS(GrantAwaitsLastPromise) -> PROMISE : 0)
}

inline endGivingUp() {
  cluster.holderIsGivenUp = false; cluster.joined = 0; cluster.awaitedPeers = 0; cluster.lastPromise = 0
}

/* A member at the time of the order is one that joins just after it. */
inline join(m) {
  d_step {
    cluster.holderIsGivenUp && !HAS(cluster.joined, m) && HAS(running, m) && member[m].phase == Passive ->
    cluster.joined = cluster.joined | ONLY(m);
    /* Rule: the grant waits until every member has confirmed that it has no valid promise. */
    cluster.awaitedPeers = cluster.awaitedPeers | (FOLLOWS(GrantAwaitsPeers) -> ONLY(m) : 0);
    printf("%c is a member of the group\n", NAME(m))
  }
}

inline expireMember(m) {
  d_step {
    HAS(cluster.joined, m) ->
    if :: HAS(cluster.awaitedPeers, m) -> awaitLastPromise() :: else fi;
    cluster.joined = cluster.joined & ~ONLY(m);
    cluster.awaitedPeers = cluster.awaitedPeers & ~ONLY(m);
    printf("%c's membership ends\n", NAME(m))
  }
}

#define KNOWS_FLOOR(m) (member[m].floor > lastEpoch)

inline receiveFloor(m) {
  d_step {
    !OLD_PEERS && HAS(cluster.joined, m) && HAS(running, m) && !KNOWS_FLOOR(m) ->
    member[m].floor = lastEpoch + 1;
    printf("%c is told to give no promises below epoch %d\n", NAME(m), member[m].floor)
  }
}

inline confirmEndOfPromises(m) {
  d_step {
    HAS(cluster.awaitedPeers, m) && HAS(running, m) && member[m].promised == 0 &&
    /* Rule: a confirmation names the member's floor, and counts only if that is from after the order. */
    (KNOWS_FLOOR(m) || OLD_PEERS || !FOLLOWS(ConfirmationNamesFloor)) &&
    /* Rule: no confirmation counts during a restore's wait, in which the holder may not need promises yet. */
    (!cluster.isRestoring || !FOLLOWS(ConfirmationFollowsWait)) ->
    cluster.awaitedPeers = cluster.awaitedPeers & ~ONLY(m);
    printf("%c confirms that it has no valid promise\n", NAME(m))
  }
}

/* The search leaves out the manual's exception: a holder whose peers are all alive, and none of them a member. */
#define HAS_KNOWN_PEER(m) (!ASKS_FOR_PROMISES(m) || (member[m].acknowledged & (cluster.joined | ~running)) != 0)

#define PROMISES_HAVE_ENDED(m) (!cluster.holderIsGivenUp || \
    HAS(cluster.joined, m) && cluster.awaitedPeers == 0 && cluster.lastPromise == 0 && HAS_KNOWN_PEER(A) && HAS_KNOWN_PEER(B))
