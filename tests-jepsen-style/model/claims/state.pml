/* The state of the members and of the cluster, and the messages in flight. A timer holds the ticks that remain. */

#define MIN(a, b) ((a) < (b) -> (a) : (b))
#define MAX(a, b) ((a) > (b) -> (a) : (b))

#define A       0
#define B       1
#define C       2
#define MEMBERS 3
#define NOBODY  3
#define NAME(m) ('A' + (m))

/* Sets of members are bit masks. */
#define ONLY(m)     (1 << (m))
#define HAS(set, m) (((set) & ONLY(m)) != 0)

mtype = { Passive, Granted, Active, Lapsed }

typedef MemberState {
  mtype phase = Passive;
  byte epoch;                 /* the highest that it has been granted */
  byte confirmedFor;          /* by renewals */
  byte validFor;              /* by renewals or promises */
  byte acknowledged;          /* the peer list that it knows to be enforced */
  byte asked;                 /* that list, and the offered one */
  byte reported;              /* the number of the offer that it acknowledges */
  byte allPromisedFor;
  byte awaited;               /* the standbys that its writes wait for */

  byte promised;              /* as a peer */
  byte predecessorPromised;
  byte floor;                 /* the lowest epoch that it promises to */
  bool afterPromises
}
MemberState member[MEMBERS];
byte running = ONLY(A) | ONLY(B) | (PEER_RESTART -> 0 : ONLY(C));

typedef ClusterState {
  byte holder = A;
  byte epoch = 1;
  byte sinceRenewal;
  byte inSync = (SYNCHRONOUS -> ONLY(A) | ONLY(B) : 0);

  byte restores;
  byte restoreWait;
  bool isRestoring;           /* until the end of the wait has been applied */
  bool hasRestorePause;
  bool dataUnverified;
  byte highestLostEpoch;

  bool holderIsGivenUp;       /* until the next grant */
  byte joined;                /* the members of the group, which matter only during that time */
  byte awaitedPeers;
  byte lastPromise
}
ClusterState cluster;

typedef Agreement {
  byte holder = A;
  byte epoch = 1;
  byte acknowledged = ONLY(B);
  byte offered = ONLY(B);
  byte offer;                 /* the number of an offer that is not acknowledged yet */
  bool hasExpired             /* its lease ended by expiry, and nothing has been granted since */
}
Agreement agreement;

/* ---- Messages. Each member has one of each kind in flight, which may be delayed for any time. An assignment may even
 * arrive after a restore, whereas a claim belongs to a session of one cluster. */

typedef Assignment { byte epoch; byte validFor; byte acknowledged; byte offered; byte offer; byte inSync; bool afterPromises }
Assignment toMember[MEMBERS];

typedef Claim { byte epoch; byte peers; byte standbys; byte afterWaitOfRestore }
Claim claimOf[MEMBERS];

/* ---- Not part of the protocol */

byte lastEpoch = 1;           /* a restore skips every epoch that may have been used */
byte highestStartedEpoch = 1;
byte lastEndedWait;           /* the number of its restore; a member may learn of it at once */
byte offers;
byte haveAllWrites = (SYNCHRONOUS -> ONLY(A) | ONLY(B) : 0);
bool heardOfPromises;         /* during this restore's wait */
byte i;

inline printMembers(set) {
  if :: HAS(set, A) -> printf(" A") :: else fi;
  if :: HAS(set, B) -> printf(" B") :: else fi;
  if :: HAS(set, C) -> printf(" C") :: else fi
}

inline clearAssignment(m) {
  toMember[m].epoch = 0; toMember[m].validFor = 0; toMember[m].acknowledged = 0; toMember[m].offered = 0;
  toMember[m].offer = 0; toMember[m].inSync = 0; toMember[m].afterPromises = false
}

inline clearClaim(m) {
  claimOf[m].epoch = 0; claimOf[m].peers = 0; claimOf[m].standbys = 0; claimOf[m].afterWaitOfRestore = 0
}
