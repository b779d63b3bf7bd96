/* The bounds of a search. Select a configuration with -DNAME. A bound that it does not set has the default below. */

#if defined(PARTITIONS)
#define MAX_OFFERS 3

#elif defined(RESTORE)
#define MAX_OFFERS 2
#define MAX_RESTORES 1

#elif defined(SECOND_RESTORE)
#define MAX_RESTORES 2

#elif defined(OLD_BACKUP)
#define MAX_RESTORES 1
#define BACKUP_LACKS_SETTING true

#elif defined(RESTARTED_PEER)
#define MAX_OFFERS 2
#define MAX_RESTORES 1
#define PEER_RESTART true

#elif defined(REPLICATED)
#define MAX_EPOCH 2
#define MAX_RESTORES 1
#define SYNCHRONOUS true

#elif defined(GAPS)
#define MAX_RESTORES 1
#define HOLDER_RESTART true

#elif defined(GIVEN_UP)
#define MAX_EPOCH 2
#define MAX_RESTORES 1
#define RASH_OPERATOR true
#define HOLDER_RESTART true

#elif defined(GIVEN_UP_OLD_PEERS)
#define MAX_EPOCH 2
#define MAX_RESTORES 1
#define RASH_OPERATOR true
#define PEER_RESTART true
#define OLD_PEERS true

#endif

/* Durations, in ticks. A restored cluster waits for one TTL. */
#define TTL 2
#define PROMISE 2

#ifndef MAX_EPOCH
#define MAX_EPOCH 3                 /* A starts with epoch 1 */
#endif
#ifndef MAX_OFFERS
#define MAX_OFFERS 1                /* peer lists, in addition to A's first one */
#endif
#ifndef MAX_RESTORES
#define MAX_RESTORES 0
#endif
#ifndef BACKUP_LACKS_SETTING
#define BACKUP_LACKS_SETTING false  /* a backup may be older than hold-if-peers-agree */
#endif
#ifndef PEER_RESTART
#define PEER_RESTART false          /* C is then B's process after a restart */
#endif
#ifndef SYNCHRONOUS
#define SYNCHRONOUS false           /* the group has synchronous replication */
#endif
#ifndef RASH_OPERATOR
#define RASH_OPERATOR false         /* the operator gives up a holder without checking that it has stopped */
#endif
#ifndef HOLDER_RESTART
#define HOLDER_RESTART false        /* a holder that has run out of promises starts again if it gets new ones */
#endif
#ifndef OLD_PEERS
#define OLD_PEERS false             /* the agents know no floor for their promises, like those of 0.6.0 */
#endif
