package io.baton.coordinator.state.invariants;

import java.util.List;

/** Checks all invariants. Some of them keep state, so each walk needs a new instance. */
final class Invariants implements Invariant {
  private final List<Invariant> all =
      List.of(
          new OneHolderPerSlot(),
          new LocksRespectPermits(),
          new RunsHoldTheirLocks(),
          new OnlyPeersAreGranted(),
          new EpochNeverDecreases(),
          new RevisionHasNoGaps(),
          new RestoreEqualsOriginal(),
          new TouchedIsComplete(),
          new RejectionChangesNothing(),
          new ReplayIsDeterministic(),
          new NoSlotStaysFreeWhileACandidateIsReady(),
          new SessionIndexesAgreeWithSlotsAndMembers(),
          new RevocationIsNeverWithdrawn(),
          new ReleasesAreWellFormed(),
          new ReleasesAreNotCutShort(),
          new NothingWaitsForHungWork(),
          new LeaseChangesAreReported());

  @Override
  public void check(Step step) {
    for (Invariant invariant : all) {
      try {
        invariant.check(step);
      } catch (AssertionError | RuntimeException e) {
        throw new AssertionError(
            invariant.getClass().getSimpleName() + " is violated by " + step.round(), e);
      }
    }
  }
}
