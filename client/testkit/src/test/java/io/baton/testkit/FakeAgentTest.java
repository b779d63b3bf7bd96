package io.baton.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.baton.agent.Cause;
import io.baton.agent.ForcedStopException;
import io.baton.agent.Lease;
import io.baton.agent.LeaseTask;
import io.baton.agent.NotActiveException;
import io.baton.agent.ReportableException;
import io.baton.agent.Role;
import io.baton.agent.RoleListener;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
final class FakeAgentTest {
  private final FakeAgent agent = new FakeAgent("reports", "a");

  @Test
  void callbacksArePairedAndEpochsIncrease() {
    List<String> calls = new ArrayList<>();
    agent.listener(
        new RoleListener() {
          @Override
          public void onActive(Lease lease) {
            calls.add("active " + lease.epoch());
          }

          @Override
          public void onPassive(Cause cause) {
            calls.add("passive " + cause);
          }
        });

    agent.activate();
    agent.group().resign();
    agent.group().resign();
    agent.activate();
    agent.close();

    assertThat(calls)
        .containsExactly("active 1", "passive RESIGNED", "active 2", "passive CLOSING");
  }

  @Test
  void workRunsOnlyUnderALease() {
    assertThat(agent.group().runIfActive(Lease::assertValid)).isFalse();
    FakeLease lease = agent.activate();
    assertThat(agent.group().runIfActive(Lease::assertValid)).isTrue();

    lease.confirmed(false);
    assertThat(agent.group().role()).isEqualTo(Role.ACTIVE);
    assertThat(agent.group().leases()).isEmpty();

    agent.passivate(Cause.DEADLINE);
    assertThatThrownBy(lease::assertHeld).isInstanceOf(NotActiveException.class);
  }

  @Test
  void aRequestedReleaseAdmitsNoWorkUntilItIsWithdrawn() {
    FakeLease lease = agent.activate();

    agent.requestRelease();
    assertThat(lease.isValid()).isTrue();
    assertThat(lease.isReleaseRequested()).isTrue();
    assertThat(agent.group().role()).isEqualTo(Role.PASSIVE);
    assertThat(agent.group().runIfActive(Lease::assertValid)).isFalse();

    agent.withdrawRelease();
    assertThat(agent.group().lease()).containsSame(lease);
  }

  @Test
  void aFailureReachesOnPassiveAndAForcedStopIsRecorded() {
    agent.listener(
        new RoleListener() {
          @Override
          public void onActive(Lease lease) {}

          @Override
          public void onPassive(Cause cause) {
            throw new ForcedStopException("killed after " + cause);
          }
        });
    FakeLease lease = agent.activate();

    agent.group("reports").fail("crashed");

    assertThat(agent.forcedStop()).contains("killed after FAILED");
    assertThat(lease.remainingToStop()).isZero();
  }

  @Test
  void theTestChangesTheRoleAtOnceEvenDuringATask() {
    agent.activate();

    agent
        .group()
        .runIfActive(lease -> {
          agent.group().resign();
          FakeLease next = agent.activate();
          assertThat(lease.isHeld()).isFalse();
          agent.passivate(Cause.DEADLINE);
          assertThat(next.isHeld()).isFalse();
        });
  }

  @Test
  void aTaskThatLoopsOnItsLeaseEndsAtTheDemoteDeadline() {
    agent.activate().demoteDeadline(Duration.ofMillis(1));

    agent
        .group()
        .runIfActive(lease -> {
          agent.group().resign();
          while (lease.isValid()) {
            agent.group().progress("any loop");
          }
        });

    assertThat(agent.group().role()).isEqualTo(Role.PASSIVE);
  }

  @Test
  void aTaskIsInterruptedAndRunsAgain() throws Exception {
    BlockingQueue<Long> epochs = new LinkedBlockingQueue<>();
    FutureTask<Void> loop =
        new FutureTask<>(() -> {
          agent
              .group()
              .runWhileActive(lease -> {
                epochs.add(lease.epoch());
                new CountDownLatch(1).await();
              });
          return null;
        });
    new Thread(loop).start();

    agent.activate();
    assertThat(epochs.take()).isEqualTo(1);
    agent.requestRelease();
    agent.withdrawRelease();
    assertThat(epochs.take()).isEqualTo(1);
    agent.passivate(Cause.SWITCHOVER);
    agent.activate();
    assertThat(epochs.take()).isEqualTo(2);
    agent.close();

    loop.get();
  }

  @Test
  void aScheduledCallThatKeepsFailingIsAProblemUntilItsLeaseEnds() {
    try (FakeAgent fake = new FakeAgent("orders", "a")) {
      fake.activate();
      LeaseTask<ReportableException> failing =
          _ -> {
            throw new ReportableException("no database");
          };
      for (int i = 0; i < 4; i++) {
        assertThat(fake.problem()).isEmpty();
        assertThatThrownBy(() -> fake.group().runScheduled("billing", failing))
            .hasMessage("no database");
      }
      assertThat(fake.problem()).get().asString().contains("billing keeps failing: no database");
      fake.passivate(Cause.RESIGNED);
      assertThat(fake.problem()).isEmpty();
    }
  }
}
