/* The state of the processes, and the messages in flight. It is global so that Clock can advance the timers.
 *
 * A deadline holds the ticks that remain until it passes. An age, or a field named "since", holds the ticks that have
 * elapsed, up to the longest duration that it is compared with. A log index of 0 means that there is no such entry. */

#define MIN(a, b) ((a) < (b) -> (a) : (b))
#define MAX(a, b) ((a) > (b) -> (a) : (b))
#define MAX_AGE   (MAX_TTL -> MAX_TTL : TTL)

/* Sets of voters and of peers are bit masks. */
#define ONLY(n)     (1 << (n))
#define HAS(set, n) (((set) & ONLY(n)) != 0)

#define VOTERS     (VOTER_CHANGE + 3)
#define OLD_VOTERS (ONLY(0) | ONLY(1) | ONLY(2))
#define NEW_VOTERS (ONLY(0) | ONLY(1) | ONLY(3))
#define VOTERS_AT(index) (cluster.votersChangedAt && cluster.votersChangedAt <= (index) -> NEW_VOTERS : OLD_VOTERS)
#define IS_MAJORITY(set) (((set) & ((set) - 1)) != 0)   /* at least two of three */

/* A peer is one incarnation of a standby. B2 is B's process after a restart. */
#define B      0
#define C      1
#define B2     2
#define PEERS  3
#define NOBODY 3

#define JOIN_INDEX 1   /* the log entry in which A joined, and was granted the slot */

mtype = {
  Granted, Revoked, Ended,             /* A's lease, as the coordinators see it */
  Waiting, Active, Stopping, Stopped,  /* A's lease, as A sees it (LeaseLifecycle) */
  Lapsed,                              /* it has stopped at its deadline, and may start again (PeerReliance) */
  Expire, ForceFree, Settle            /* the commands that rely on A's deadline (LeaderCommand) */
}

typedef PeerList { byte revision; byte peers }

/* ---- The replicated state, as of the last committed entry (ClusterState) */

typedef Cluster {
  byte lastIndex = JOIN_INDEX;
  byte renewals;
  byte renewedAt = JOIN_INDEX;
  byte revokedAt;
  byte loweredAt;
  byte votersChangedAt;
  byte ttl = TTL;
  bool oldTtlPending;                  /* the TTL was lowered, and that is not settled yet */
  mtype lease = Granted;
  bool stopReported;
  byte successor = NOBODY;
  byte standbys = ONLY(STANDBYS) - 1;  /* the peers that have joined */
  byte listsOffered;
  PeerList offered;                    /* these two lists are the PeerAgreement */
  PeerList acknowledged
}
Cluster cluster;

/* ---- The coordinators' local state */

typedef LeaderState {                  /* RenewalTimes */
  byte sinceRenewal;
  byte sinceRevocation;
  byte sinceLowering;
  byte sinceVoterChange = TTL
}
LeaderState leader;

typedef VoterState {                   /* ExtensionVoter and SessionFloor. Only onDisk survives a restart. */
  byte onDisk;
  byte floorOfAll;
  byte floor;
  byte highestBarrier;
  byte sinceExtension = TTL;
  byte sinceExtensionUpToFloor = TTL
}
VoterState voter[VOTERS];
byte voterRestarts;

/* ---- The agents' state */

typedef HolderState {
  mtype phase = (STARTS_AT_ONCE -> Active : Waiting);
  bool reportsStop;
  bool hasFailed;
  /* GroupMembership: from renewals and extensions */
  byte deadline = TTL;
  /* LeaseLifecycle: also from promises, and frozen while the lease is Stopping */
  byte leaseDeadline = (STARTS_AT_ONCE -> TTL : 0);

  byte ticket = JOIN_INDEX;            /* Extendable: the last acknowledgement */
  byte ticketTtl = TTL;
  byte extensionLimit = MAX_TTL;

  PeerList acknowledged;               /* PeerAgreementState: the list that is known to be enforced */
  PeerList newest;
  byte laterLists[MAX_PEER_LISTS + 1]; /* by revision */
  byte reportedRevision;
  bool hasEverRelied;
  byte promisedBy[PEERS];
  byte permitRestart                   /* the peers whose latest promise does */
}
HolderState holder;

typedef StandbyState {
  bool isActive;
  bool hasGrant;
  bool afterPromises;
  bool hasRejoined;
  byte promised;                       /* GivenPromises */
  byte predecessorPromised
}
StandbyState standby[PEERS];
byte runningPeers = ONLY(STANDBYS) - 1;

/* ---- Messages. Each kind has one in flight, which may be delayed for any time, or lost when the next replaces it. */

typedef Keepalive { bool inFlight; byte age }
Keepalive keepalive;

typedef StreamMessage {                /* an assignment, optionally followed by an acknowledgement */
  mtype lease;                         /* 0 if there is no assignment */
  PeerList offered;
  PeerList acknowledged;
  byte ticket;                         /* 0 if there is no acknowledgement */
  byte ttl;
  byte keepaliveAge
}
StreamMessage toHolder;

typedef ExtensionPoll { byte ticket; byte deadline; byte votes; bool unreportedFailure }
ExtensionPoll extension;

typedef BarrierPoll { byte index; byte quietFor; byte voters; byte consents }
BarrierPoll barrier;

typedef Proposal { mtype command; byte index; byte ttl }
Proposal proposal;

typedef PromisePoll { byte deadline; byte unanswered; byte promised; byte permitRestart }
PromisePoll promiseRequest;

/* ---- Not part of the protocol: for how long a majority has known that the failed holder is due to expire. */

byte sinceFailoverBegan;

/* Whether the present run of A has begun after a gap. */
bool hasStartedAgain;

/* ---- Helpers */

/* A step that uses these variables clears them. Spin's breadth-first search does not allow them to be "hidden". */
byte i, until, required;

inline clearScratch() {
  i = 0; until = 0; required = 0
}

inline setList(list, newRevision, newPeers) {
  list.revision = newRevision;
  list.peers = newPeers
}

inline printPeers(set) {
  if :: (set) == 0   -> printf(" nobody") :: else fi;
  if :: HAS(set, B)  -> printf(" B")      :: else fi;
  if :: HAS(set, B2) -> printf(" B2")     :: else fi;
  if :: HAS(set, C)  -> printf(" C")      :: else fi
}

inline printStandby(peer) {
  printf("Standby");
  printPeers(ONLY(peer))
}
