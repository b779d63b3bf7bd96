/* The bootstrap of a cluster, and the loss of its disks. README.md explains the rules and the abstractions. */

#include "configurations.pml"
#include "switches.pml"

#define NONE 0

byte clusters;                /* The number of clusters so far, which is also the ID of the newest one */
byte disk[COORDINATORS];      /* The cluster that a data directory belongs to */
byte founderOf[COORDINATORS]; /* The cluster whose founder set has this directory */
bool ordered[COORDINATORS];   /* Whether the coordinator has an order to bootstrap */
byte worksFor[MEMBERS];       /* The cluster under whose lease a member works */

#define OTHER(m) (1 - (m))
#define LAST     (COORDINATORS - 1)
#define MIDDLE   (LAST / 2)

#define COUNT(cluster)    ((disk[0] == cluster) + (disk[MIDDLE] == cluster) + (disk[LAST] == cluster))
#define ALL_ARE_EMPTY     (COUNT(NONE) == 3)
#define NEWEST_HAS_QUORUM (clusters != NONE && COUNT(clusters) >= 2)
#define NOBODY_WORKS      (worksFor[0] == NONE && worksFor[1] == NONE)

/* Rule 40: the order ends as soon as its coordinator belongs to a cluster, or sees one. */
#define END_ORDER(c) ordered[c] = (ordered[c] && !FOLLOWS(ClusterEndsOrder))

/* Rule 40: empty directories bootstrap only if one of them has an order. */
#define MAY_BOOTSTRAP(c) (ordered[c] || !FOLLOWS(BootstrapNeedsOrder))

inline bootstrap(c) {
  d_step {
    ALL_ARE_EMPTY && MAY_BOOTSTRAP(c) && clusters < MAX_CLUSTERS ->
    clusters++;
    printf("n%d bootstraps cluster %d\n", c + 1, clusters);
    disk[c] = clusters;
    founderOf[0] = clusters; founderOf[MIDDLE] = clusters; founderOf[LAST] = clusters;
    /* Each coordinator polls its peers ten times a second, so it sees the cluster before that is lost. */
    END_ORDER(0); END_ORDER(MIDDLE); END_ORDER(LAST)
  }
}

inline join(c) {
  d_step {
    disk[c] == NONE && (NEWEST_HAS_QUORUM || clusters != NONE && founderOf[c] == clusters && COUNT(clusters) > 0) ->
    printf("n%d joins cluster %d\n", c + 1, clusters);
    disk[c] = clusters
  }
}

inline loseDisk(c) {
  d_step {
    disk[c] != NONE ->
    printf("n%d loses its disk, and starts again\n", c + 1);
    disk[c] = NONE; founderOf[c] = NONE;
    /* Rule 40: the order is a file in the data directory. An option or a setting would be read again. */
    ordered[c] = !FOLLOWS(OrderIsOnTheDisk)
  }
}

/* The manual tells the operator to stop all members before rebuilding a cluster. */
inline order(c) {
  d_step {
    ALL_ARE_EMPTY && NOBODY_WORKS && !ordered[c] -> printf("The operator gives n%d the order\n", c + 1); ordered[c] = true
  }
}

/* A cluster knows only its own leases. A holder has no deadline, because its peers may keep promising. */
#define STEPS_OF_MEMBER(m) \
  :: d_step { \
       NEWEST_HAS_QUORUM && worksFor[m] == NONE && worksFor[OTHER(m)] != clusters -> \
       printf("Cluster %d makes %c active\n", clusters, 'A' + m); worksFor[m] = clusters \
     } \
  :: d_step { worksFor[m] != NONE -> printf("%c stops\n", 'A' + m); worksFor[m] = NONE }

#define STEPS_OF_COORDINATOR(c) :: order(c) :: bootstrap(c) :: join(c) :: loseDisk(c)

#define TwoMembersAreActive (worksFor[0] != NONE && worksFor[1] != NONE)

/* A state that must be reachable, or the guarantee would hold only because nothing bootstraps. */
#define RebuiltClusterServes (worksFor[0] == 2)

#ifndef FIND
#define FIND TwoMembersAreActive
#endif

active proctype World() {
end:
  do
  :: d_step { FIND -> assert(false) }
  STEPS_OF_MEMBER(0)
  STEPS_OF_MEMBER(1)
  STEPS_OF_COORDINATOR(0)
#if COORDINATORS > 1
  STEPS_OF_COORDINATOR(1)
  STEPS_OF_COORDINATOR(2)
#endif
  od
}
