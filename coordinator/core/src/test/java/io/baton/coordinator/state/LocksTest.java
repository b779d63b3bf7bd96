package io.baton.coordinator.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.coordinator.state.command.AgentCommand;
import io.baton.coordinator.state.command.Command;
import io.baton.coordinator.state.command.GroupCommand;
import io.baton.coordinator.state.command.LeaderCommand;
import io.baton.coordinator.state.command.OperatorCommand;
import io.baton.coordinator.state.command.Outcome.Code;
import io.baton.coordinator.state.decision.Decision;
import io.baton.coordinator.state.lock.ClaimRef;
import io.baton.coordinator.state.lock.LockClaimState;
import io.baton.coordinator.state.lock.LockCommand;
import io.baton.coordinator.state.lock.LockDecisions;
import io.baton.coordinator.state.lock.LockTable;
import io.baton.coordinator.state.model.Lease;
import io.baton.coordinator.state.spec.FeatureLevel;
import io.baton.coordinator.state.spec.StateLimits;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests how locks are granted, queued and released. */
final class LocksTest {
  private static final String GROUP = "orders";
  private static final String NAME = "Reports/TaskScheduler_dailyReport";
  private static final int SHARED = Integer.MAX_VALUE;

  private StateFixture cluster = StateFixture.withGroup();
  private long a = cluster.member(GROUP, "a", "a-1", "directory");
  private long b = cluster.member("b");
  private final long c = cluster.member("c");

  @Test
  void aLockLeavesNoHistoryAndIsGoneWithItsLastClaim() {
    long revision = cluster.state().revision();

    cluster.accept(tryAcquire(a, 1));
    cluster.assertRejected(Code.CONFLICT, "name", tryAcquire(b, 1));
    assertThat(queue()).containsExactly("a HELD");
    release(a, 1, 0);

    assertThat(cluster.state().revision()).isEqualTo(revision);
    assertThat(cluster.state().locks().names(GROUP)).isEmpty();
    assertThat(cluster.session(a).claimsIn(GROUP)).isEmpty();
  }

  @Test
  void aRejectionNamesTheHolderOrTheMinimumHoldTime() {
    cluster.accept(tryAcquire(a, 1));
    assertThat(cluster.assertRejected(Code.CONFLICT, "name", tryAcquire(b, 1)).message())
        .isEqualTo("the lock is taken by a");
    release(a, 1, 5_000);
    assertThat(cluster.assertRejected(Code.CONFLICT, "name", tryAcquire(b, 1)).message())
        .isEqualTo("the lock is taken until its minimum hold time has passed");
  }

  @Test
  void waitersAreGrantedInOrderWithIncreasingEpochs() {
    List.of(a, c, b).forEach(session -> cluster.accept(acquireOrWait(session, 1, 0)));
    long first = head().epoch();

    release(a, 1, 0);

    assertThat(queue()).containsExactly("c HELD", "b WAITING");
    assertThat(head().epoch()).isGreaterThan(first);
    assertThat(cluster.last().claims()).containsExactly(new ClaimRef(c, GROUP, 1));
  }

  @Test
  void aRepeatedAcquireWithTheSameClaimNumberChangesNothing() {
    cluster.accept(tryAcquire(a, 1));
    LockClaimState held = head();

    cluster.accept(tryAcquire(a, 1));

    assertThat(cluster.state().locks().claims()).containsExactly(held);
  }

  @Test
  void readersShareAndNoneOvertakesAWriter() {
    cluster.accept(acquireOrWait(a, SHARED, 0));
    cluster.accept(acquire(a, 2, NAME, SHARED, 0, true));
    cluster.accept(acquireOrWait(b, 1, 0));
    cluster.accept(acquireOrWait(c, SHARED, 0));
    assertThat(queue()).containsExactly("a HELD", "a HELD", "b WAITING", "c WAITING");

    release(b, 1, 0);

    assertThat(queue()).containsExactly("a HELD", "a HELD", "c HELD");
  }

  @Test
  void theSmallestPermitCountAmongTheHoldersApplies() {
    cluster.accept(acquireOrWait(a, 2, 0));
    cluster.accept(acquireOrWait(b, 3, 0));
    cluster.accept(acquireOrWait(c, 3, 0));
    assertThat(queue()).containsExactly("a HELD", "b HELD", "c WAITING");

    release(b, 1, 0);

    assertThat(queue()).containsExactly("a HELD", "c HELD");
  }

  @Test
  void theMinimumHoldTimeOutlivesTheSession() {
    cluster.accept(tryAcquire(b, 1));
    cluster.accept(acquireOrWait(c, 1, 0));

    release(b, 1, 30_000);
    cluster.accept(new AgentCommand.CloseSession(b));
    assertThat(queue()).containsExactly("RESTING 30000", "c WAITING");

    cluster.accept(new LockCommand.Rested(head().epoch()));
    assertThat(queue()).containsExactly("c HELD");
    cluster.assertRejected(Code.CONFLICT, "", new LockCommand.Rested(head().epoch()));
  }

  @Test
  void aClaimExpiresWithItsMemberUnlessTheMemberHasRenewed() {
    cluster.accept(acquireOrWait(b, 1, 7_000));
    LeaderCommand.Expire late = cluster.expiry(b, GROUP);
    cluster.renew(b);
    cluster.assertRejected(Code.CONFLICT, "", late);

    cluster.accept(cluster.expiry(b, GROUP));

    assertThat(queue()).containsExactly("RESTING 7000");
  }

  @Test
  void aSupersededMemberKeepsItsHeldLocksUntilItExpires() {
    cluster.accept(tryAcquire(b, 1));
    cluster.accept(acquire(b, 2, NAME, 1, 0, true));
    cluster.accept(acquireOrWait(c, 1, 0));

    cluster.accept(cluster.takeover(b));
    assertThat(cluster.session(b).claimsIn(GROUP)).containsOnlyKeys(1L);
    assertThat(head().session()).isEqualTo(b);

    cluster.accept(cluster.expiry(b, GROUP));
    assertThat(queue()).containsExactly("c HELD");
    assertThat(cluster.state().session(b)).isNull();
  }

  @Test
  void proofOfDeathReleasesALockImmediately() {
    cluster.accept(tryAcquire(a, 1));
    cluster.accept(acquireOrWait(c, 1, 0));
    long next = cluster.open("agent-a-2");

    cluster.join(JoinBuilder.of(next, GROUP, "a").as("a-2").from("directory").declaringDead("a-1"));

    assertThat(queue()).containsExactly("c HELD");
  }

  @Test
  void aCrashReportReleasesALockButKeepsItsMinimumHoldTime() {
    cluster.accept(tryAcquire(a, 1));
    cluster.accept(acquire(a, 2, NAME, 1, 0, true));
    cluster.accept(acquireOrWait(b, 1, 5_000));
    cluster.accept(acquireOrWait(c, 1, 0));

    cluster.accept(new AgentCommand.ReportCrash(cluster.session(a).agent()));
    assertThat(queue()).containsExactly("b HELD", "c WAITING");

    cluster.accept(new AgentCommand.ReportCrash(cluster.session(b).agent()));
    assertThat(queue()).containsExactly("RESTING 5000", "c WAITING");
  }

  @Test
  void aLockHolderCanNeitherLeaveNorCloseItsSession() {
    cluster.accept(tryAcquire(b, 1));
    long joined = cluster.membership(b, GROUP).joinRevision();

    cluster.assertRejected(Code.PRECONDITION, "group", new AgentCommand.Leave(b, GROUP, joined));
    cluster.assertRejected(Code.PRECONDITION, "session", new AgentCommand.CloseSession(b));
  }

  @Test
  void aDeletedGroupIsRemovedOnlyAfterItsLocksAreReleased() {
    cluster.accept(tryAcquire(b, 1));
    cluster.accept(acquireOrWait(c, 1, 0));
    Lease lease = cluster.lease(GROUP);
    cluster.accept(new GroupCommand.DeleteGroup(GROUP, 0));
    cluster.accept(StateFixture.stopped(lease));
    assertThat(cluster.state().group(GROUP)).isNotNull();

    release(b, 1, 30_000);

    assertThat(cluster.state().group(GROUP)).isNull();
    assertThat(cluster.state().locks().claims()).isEmpty();
  }

  @Test
  void aDrainedMemberCannotAcquireALock() {
    cluster.accept(new OperatorCommand.DrainMember(GROUP, "b", true, 0));

    cluster.assertRejected(Code.CONFLICT, "", tryAcquire(b, 1));
  }

  @Test
  void aDrainRemovesTheMembersWaitingClaim() {
    List.of(a, b, c).forEach(session -> cluster.accept(acquireOrWait(session, 1, 0)));

    cluster.accept(new OperatorCommand.DrainMember(GROUP, "b", true, 0));

    assertThat(queue()).containsExactly("a HELD", "c WAITING");
  }

  @Test
  void expiryOfTheHolderDoesNotChangeWhenTheMinimumHoldTimeEnds() {
    cluster.accept(acquireOrWait(b, 1, 7_000));
    long end = head().restEndMillis();

    cluster.accept(cluster.expiry(b, GROUP));

    assertThat(head().restEndMillis()).isPositive().isEqualTo(end);
    assertThat(cluster.state().locks().count(GROUP)).isEqualTo(new LockTable.Count(1, 0));
  }

  @Test
  void claimsInTheirMinimumHoldTimeCountTowardsTheGroupLimit() {
    for (int i = 1; i <= StateLimits.MAX_CLAIMS_PER_GROUP; i++) {
      cluster
          .state()
          .locks()
          .put(
              new LockClaimState(
                  GROUP, "n" + i, i, 0, 0, 1, 1, 1, LockClaimState.Phase.RESTING, "", null));
    }

    assertThat(new LockDecisions(cluster.state()).decide((LockCommand.Acquire) tryAcquire(a, 1)))
        .isEqualTo(
            Decision.reject(
                Code.LIMIT, "", "a group can have at most 50000 lock claims at a time"));
  }

  @Test
  void aRestoreDropsOrdinaryClaimsAndSkipsPastTheirEpochs() {
    cluster.accept(tryAcquire(a, 1));

    LockTable restored = restore(cluster, cluster.nextMillis()).state().locks();

    assertThat(restored.claims()).isEmpty();
    assertThat(restored.nextEpoch(0)).isGreaterThan(head().epoch());
  }

  @Test
  void theSeedOfABackupOfLevel3SkipsEpochsItself() {
    startAt(FeatureLevel.THIRD);
    cluster.accept(tryAcquire(a, 1));

    ClusterState seed = StateRestorer.seed(cluster.state(), 0, 0);

    assertThat(seed.locks().claims()).isEmpty();
    assertThat(seed.locks().epoch().next(0)).isGreaterThan(head().epoch() + (1L << 32));
  }

  @ParameterizedTest
  @CsvSource({"2, true", "2, false", "3, true", "3, false", "6, true", "6, false"})
  void aRestoreKeepsTheMinimumHoldTime(int level, boolean released) {
    startAt(level);
    cluster.accept(acquireOrWait(a, 1, StateLimits.DAY_MILLIS));
    cluster.accept(acquireOrWait(b, 1, StateLimits.DAY_MILLIS));
    if (released) {
      release(a, 1, StateLimits.DAY_MILLIS);
    }

    StateFixture restored = restore(cluster, cluster.nextMillis());

    assertThat(restored.state().locks().claims())
        .containsExactly(head().inMinHold(StateLimits.DAY_MILLIS, head().restEndMillis()));
    restored.accept(new LockCommand.Rested(head().epoch()));
    assertThat(restored.state().locks().claims()).isEmpty();
    assertThat(restored.state().locks().nextEpoch(restored.nextMillis()))
        .isGreaterThan(cluster.state().locks().nextEpoch(0));
  }

  @ParameterizedTest
  @CsvSource({"2", "3", "6"})
  void epochsIncreaseOverRepeatedRestoresWithinMinutes(int level) {
    startAt(level);
    cluster.accept(tryAcquire(a, 1));
    long now = cluster.nextMillis();
    StateFixture first = restore(cluster, now + 60_000);
    StateFixture second = restore(cluster, now + 120_000);

    assertThat(
            Stream.of(
                    cluster,
                    first,
                    second,
                    restore(second, now + 180_000),
                    restore(second, now + 240_000))
                .map(each -> each.state().locks().nextEpoch(each.nextMillis()))
                .toList())
        .isSorted()
        .doesNotHaveDuplicates();
  }

  @Test
  void aRestoreSkipsEpochsEvenIfTheClockIsFarBehind() {
    cluster.setNextMillis(cluster.nextMillis() + StateLimits.DAY_MILLIS);
    cluster.accept(tryAcquire(a, 1));

    assertThat(restore(cluster, 1).state().locks().nextEpoch(1))
        .isGreaterThan(head().epoch() + (1L << 32));
  }

  /** Starts again with a and b at a level, because a backup is restored at its own level. */
  private void startAt(int level) {
    cluster = new StateFixture(level);
    cluster.create(GROUP);
    a = cluster.member("a");
    b = cluster.member("b");
  }

  private static StateFixture restore(StateFixture backup, long atMillis) {
    StateFixture restored = new StateFixture(StateRestorer.seed(backup.state(), atMillis, 0));
    restored.setNextMillis(atMillis);
    restored.accept(TestCommands.restore("restored", atMillis / 1_000, List.of()));
    return restored;
  }

  @Test
  void anInvalidAcquireIsRejectedWithTheFieldName() {
    cluster.accept(acquire(a, 1, "x".repeat(255), 1, 0, false));

    cluster.assertRejected(Code.INVALID, "name", acquire(a, 2, "x".repeat(256), 1, 0, false));
    cluster.assertRejected(Code.INVALID, "name", acquire(a, 2, "", 1, 0, false));
    cluster.assertRejected(Code.INVALID, "name", acquire(a, 2, "a\nb", 1, 0, false));
    cluster.assertRejected(Code.INVALID, "permits", acquire(a, 2, NAME, 0, 0, false));
    cluster.assertRejected(
        Code.INVALID, "rest_millis", acquire(a, 2, NAME, 1, Long.MAX_VALUE, false));
  }

  private Command tryAcquire(long session, long number) {
    return acquire(session, number, NAME, 1, 0, false);
  }

  private Command acquireOrWait(long session, int permits, long minHoldMillis) {
    return acquire(session, 1, NAME, permits, minHoldMillis, true);
  }

  private Command acquire(
      long session, long number, String name, int permits, long minHoldMillis, boolean mayWait) {
    long joined = cluster.membership(session, GROUP).joinRevision();
    return new LockCommand.Acquire(
        session, GROUP, joined, number, name, permits, minHoldMillis, mayWait, 0);
  }

  private void release(long session, long number, long minHoldMillis) {
    cluster.accept(new LockCommand.Release(session, GROUP, number, minHoldMillis));
  }

  private LockClaimState head() {
    return cluster.state().locks().queue(GROUP, NAME).iterator().next();
  }

  private List<String> queue() {
    return cluster.state().locks().queue(GROUP, NAME).stream()
        .map(claim ->
            claim.session() == 0
                ? claim.phase() + " " + claim.restMillis()
                : cluster.membership(claim.session(), GROUP).id() + " " + claim.phase())
        .toList();
  }
}
