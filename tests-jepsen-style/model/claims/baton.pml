/* Claims for one slot with hold-if-peers-agree. Member A is active, and the coordinators enforce its peer list.
 * README.md explains the rules and the abstractions. */

#include "configurations.pml"
#include "switches.pml"
#include "state.pml"
#include "member.pml"
#include "given-up.pml"
#include "cluster.pml"

#define COUNT_DOWN(timer) timer = (timer > 0 -> timer - 1 : 0)

inline tick() {
  d_step {
    printf("Time advances by one tick\n");
    cluster.sinceRenewal = (cluster.holder == NOBODY -> 0 : MIN(cluster.sinceRenewal + 1, TTL));
    COUNT_DOWN(cluster.restoreWait);
    COUNT_DOWN(cluster.lastPromise);
    for (i : 0 .. MEMBERS - 1) {
      COUNT_DOWN(member[i].confirmedFor);
      COUNT_DOWN(member[i].validFor);
      COUNT_DOWN(member[i].allPromisedFor);
      COUNT_DOWN(member[i].promised);
      COUNT_DOWN(member[i].predecessorPromised);
      COUNT_DOWN(toMember[i].validFor);
      if
      :: member[i].phase == Active && member[i].validFor == 0 -> lapse(i); printf("%c stops at its deadline\n", NAME(i))
      :: else
      fi
    }
    i = 0
  }
}

#define IS_ACTIVE(m)    (member[m].phase == Active)
#define ANY_MEMBER(test) (test(A) || test(B) || test(C))

#define HAS_OLD_EPOCH(m) (IS_ACTIVE(m) && member[m].epoch < highestStartedEpoch)
#define LACKS_WRITES(m)  (IS_ACTIVE(m) && !HAS(haveAllWrites, m))

#define TwoMembersAreActive (IS_ACTIVE(A) + IS_ACTIVE(B) + IS_ACTIVE(C) > 1)
#define EpochHasFallen      (ANY_MEMBER(HAS_OLD_EPOCH) || cluster.holder != NOBODY && cluster.epoch < highestStartedEpoch)
#define WriteIsLost         (SYNCHRONOUS && ANY_MEMBER(LACKS_WRITES))

/* States that must be reachable, or the guarantees would hold only because no claim or grant succeeds. */
#define FIRST_LEASE_IS_CONFIRMED (cluster.holder == A && cluster.epoch == 1 && IS_ACTIVE(A) && member[A].confirmedFor > 0)
#define ResumesAfterExpiry       (FIRST_LEASE_IS_CONFIRMED && agreement.hasExpired)
#define ResumesAfterLastRestore  (FIRST_LEASE_IS_CONFIRMED && cluster.restores == MAX_RESTORES)
#define SucceedsLiveHolder       (IS_ACTIVE(C) && member[A].phase == Lapsed && member[A].asked == ONLY(B))

#ifndef FIND
#define FIND (TwoMembersAreActive || EpochHasFallen || WriteIsLost)
#endif

active proctype World() {
  d_step {
    member[A].phase = Active; member[A].epoch = 1; member[A].validFor = TTL; member[A].confirmedFor = TTL;
    member[A].acknowledged = ONLY(B); member[A].asked = ONLY(B);
    member[A].awaited = (SYNCHRONOUS -> ONLY(B) : 0)
  }
  do
  :: d_step { FIND -> assert(false) }
  :: tick()
  STEPS_OF_MEMBER(A)
  STEPS_OF_MEMBER(B)
  STEPS_OF_MEMBER(C)
  STEPS_OF_CLUSTER
  od
}
