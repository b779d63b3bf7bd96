/* The bounds of a search. Select a configuration with -DNAME. A bound that it does not set has the default below. */

#if defined(RENEWALS)
#define TTL 3
#define MAX_RENEWALS 3
#define REVOCATION true
#define LOWER_TTL 1
#define LEADER_CHANGES true

#elif defined(BARRIER)
#define EXTENSIONS true
#define MAX_RENEWALS 1
#define REVOCATION true

#elif defined(LIMITED_EXTENSIONS)
#define EXTENSIONS true
#define TTL 3
#define MAX_TTL 4
#define MAX_RENEWALS 1

#elif defined(RESTARTS)
#define EXTENSIONS true
#define MAX_RENEWALS 1
#define MAX_VOTER_RESTARTS 1
#define LEADER_CHANGES true

#elif defined(REPLACED_VOTER)
#define EXTENSIONS true
#define MAX_RENEWALS 1
#define VOTER_CHANGE true

#elif defined(LOWERED_TTL)
#define EXTENSIONS true
#define MAX_RENEWALS 1
#define LOWER_TTL 1

#elif defined(UNREPORTED_FAILURE)
#define EXTENSIONS true
#define MAX_RENEWALS 1
#define FAILURE true

#elif defined(PEER_LISTS)
#define MAX_PEER_LISTS 3
#define STANDBYS 2

#elif defined(RESTARTED_PEER)
#define MAX_PEER_LISTS 2
#define PEER_RESTART true
#define MAX_RENEWALS 1
#define REVOCATION true

#elif defined(PROMISES_AND_EXTENSIONS)
#define EXTENSIONS true
#define MAX_PEER_LISTS 2
#define PEER_RESTART true

#elif defined(GAPS)
#define MAX_PEER_LISTS 2
#define STANDBYS 2
#define START_AFTER_GAP true
#define PEER_REJOIN true

/* The soak searches these larger ones. */

#elif defined(LARGE_RESTARTS)
#define EXTENSIONS true
#define MAX_RENEWALS 1
#define REVOCATION true
#define MAX_VOTER_RESTARTS 1

#elif defined(LARGE_REPLACED_VOTER)
#define EXTENSIONS true
#define MAX_RENEWALS 1
#define VOTER_CHANGE true
#define MAX_VOTER_RESTARTS 1

#elif defined(LARGE_PEER_LISTS)
#define MAX_PEER_LISTS 3
#define STANDBYS 2
#define PEER_RESTART true

#elif defined(LARGE_PROMISES_AND_EXTENSIONS)
#define EXTENSIONS true
#define MAX_PEER_LISTS 2
#define MAX_RENEWALS 1

#elif defined(LARGE_GAPS)
#define MAX_PEER_LISTS 2
#define START_AFTER_GAP true
#define PEER_RESTART true
#define PEER_REJOIN true
#define MAX_RENEWALS 1
#define REVOCATION true

#endif

/* These two narrow any configuration, so that a counterexample is quicker to find and easier to read. */
#ifdef NO_RENEWALS
#undef MAX_RENEWALS
#endif
#ifndef STARTS_AT_ONCE
#define STARTS_AT_ONCE false  /* otherwise, A's grant may be delayed for any time */
#endif

/* Durations, in ticks */
#ifndef TTL
#define TTL 2
#endif
#ifndef LOWER_TTL
#define LOWER_TTL 0           /* an operator may lower the TTL to this value; 0 for never */
#endif
#ifndef MAX_TTL
#define MAX_TTL 0             /* lease.max-ttl; 0 for no limit */
#endif
#ifndef PROMISE
#define PROMISE 2
#endif

/* What may happen */
#ifndef MAX_RENEWALS
#define MAX_RENEWALS 0        /* committed keepalives, in addition to the join */
#endif
#ifndef REVOCATION
#define REVOCATION false
#endif
#ifndef LEADER_CHANGES
#define LEADER_CHANGES false  /* any number of them */
#endif
#ifndef EXTENSIONS
#define EXTENSIONS false      /* any number of them, and of barriers */
#endif
#ifndef FAILURE
#define FAILURE false         /* A's service may fail, without a report that reaches the leader */
#endif
#ifndef MAX_VOTER_RESTARTS
#define MAX_VOTER_RESTARTS 0
#endif
#ifndef VOTER_CHANGE
#define VOTER_CHANGE false    /* voter 3 may replace voter 2 */
#endif
#ifndef STANDBYS
#define STANDBYS 1            /* B, or B and C */
#endif
#ifndef MAX_PEER_LISTS
#define MAX_PEER_LISTS 0      /* offered lists; with one or more, any number of promises */
#endif
#ifndef PEER_RESTART
#define PEER_RESTART false    /* B may restart as B2 */
#endif
#ifndef PEER_REJOIN
#define PEER_REJOIN false     /* B may leave the group, also as the successor, and join it again in the same process */
#endif
#ifndef START_AFTER_GAP
#define START_AFTER_GAP false /* A may start again, any number of times, after it has stopped for lack of promises */
#endif
