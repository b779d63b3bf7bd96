/* Baton's lease protocol for one slot. Member A has been granted the slot, and B or C may succeed it.
 * README.md explains the abstractions, and how to run the model. */

#include "configurations.pml"
#include "switches.pml"
#include "state.pml"
#include "holder.pml"
#include "standby.pml"
#include "leader.pml"
#include "voter.pml"
#include "log.pml"

#define COUNT_DOWN(timer)     timer = (timer > 0 -> timer - 1 : 0)
#define COUNT_UP(timer, most) timer = MIN(timer + 1, most)

#define KNOWS_BARRIER(n) (voter[n].highestBarrier >= cluster.renewedAt)
#define FAILOVER_HAS_BEGUN (holder.hasFailed && (extension.ticket == 0 || extension.unreportedFailure) && \
    KNOWS_BARRIER(0) + KNOWS_BARRIER(1) + KNOWS_BARRIER(2) >= 2)

/* All clocks advance together. Any number of other steps can happen between two ticks. */
active proctype Clock() {
  do
  :: d_step {
       printf("Time advances by one tick\n");
       COUNT_DOWN(holder.deadline);
       COUNT_DOWN(holder.leaseDeadline);
       COUNT_DOWN(holder.extensionLimit);
       COUNT_DOWN(extension.deadline);
       COUNT_DOWN(promiseRequest.deadline);
       COUNT_UP(keepalive.age, (keepalive.inFlight -> MAX_AGE : 0));
       COUNT_UP(toHolder.keepaliveAge, (toHolder.ticket -> MAX_AGE : 0));
       COUNT_UP(leader.sinceRenewal, MAX_AGE);
       COUNT_UP(leader.sinceRevocation, (cluster.revokedAt -> MAX_AGE : 0));
       COUNT_UP(leader.sinceLowering, (cluster.oldTtlPending -> MAX_AGE : 0));
       COUNT_UP(leader.sinceVoterChange, TTL);
       COUNT_UP(sinceFailoverBegan, (FAILOVER_HAS_BEGUN -> TTL : 0));
       for (i : 0 .. PEERS - 1) {
         COUNT_DOWN(holder.promisedBy[i]);
         COUNT_DOWN(standby[i].promised);
         COUNT_DOWN(standby[i].predecessorPromised)
       }
       for (i : 0 .. VOTERS - 1) {
         COUNT_UP(voter[i].sinceExtension, TTL);
         COUNT_UP(voter[i].sinceExtensionUpToFloor, TTL)
       }
       forgetUselessRequests();
       enforceDeadline();
       clearScratch()
     }
  od
}

/* A member counts as active until its work has stopped, which is longer than its lease is valid. */
#define HOLDER_IS_ACTIVE (holder.phase == Active || holder.phase == Stopping)
#define ACTIVE_MEMBERS   (HOLDER_IS_ACTIVE + standby[B].isActive + standby[C].isActive + standby[B2].isActive)

/* Guarantee 1: at any instant, at most one member considers itself active for a slot. */
#define TwoMembersAreActive (ACTIVE_MEMBERS > 1)

/* Guarantee 9: the leader asks for a barrier after one TTL, and one TTL later a majority can consent. */
#define CAN_CONSENT(n) (voter[n].sinceExtension >= TTL)
#define FailoverIsLate (FAILOVER_HAS_BEGUN && sinceFailoverBegan >= TTL && \
    CAN_CONSENT(0) + CAN_CONSENT(1) + CAN_CONSENT(2) < 2)

/* States that must be reachable, or the guarantee would hold only because nothing happens. */
#define SuccessorIsActive      (ACTIVE_MEMBERS > HOLDER_IS_ACTIVE && !cluster.stopReported)
#define RestartedPeerSucceeds  (standby[B2].isActive && cluster.acknowledged.peers != 0)
#define HolderLivesOnExtension (holder.phase == Active && holder.deadline > 0 && leader.sinceRenewal >= TTL)
#define HolderLivesOnPromises  (holder.phase == Active && cluster.successor != NOBODY)
#define HolderStartsAgain      (holder.phase == Active && cluster.lease == Ended && hasStartedAgain)

#ifndef FIND
#define FIND (TwoMembersAreActive || FailoverIsLate)
#endif

active proctype Monitor() {
  d_step { FIND -> assert(false) }
}
