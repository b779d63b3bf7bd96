package io.baton.dbscheduler;

import static org.assertj.core.api.Assertions.assertThat;

import com.github.kagkarlsson.scheduler.SchedulerName;
import io.baton.agent.lock.HeldLock;
import io.baton.agent.lock.Locks;
import io.baton.testkit.FakeAgent;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class NodeNameTest {
  private final AtomicLong nanos = new AtomicLong();
  private final FakeAgent agent = new FakeAgent("g", "a");
  private final Locks locks = agent.group().locks();
  private final NodeName name =
      new NodeName(locks, new SchedulerName.Fixed("a"), Duration.ofMinutes(30), nanos::get);

  @AfterEach
  void close() {
    name.giveUpAll().forEach(HeldLock::close);
    agent.close();
  }

  /** Maintains the locks as the monitor does, and returns the name to pick under. */
  private String nameAtHour(int hour) {
    nanos.set(Duration.ofHours(hour).toNanos());
    name.giveUpFailing().forEach(HeldLock::close);
    name.acquire();
    return name.getName();
  }

  private boolean looksDead(String owner) {
    var freed = locks.tryLock(owner);
    freed.ifPresent(HeldLock::close);
    return freed.isPresent();
  }

  /** Below feature level 7, only the time that the lock was granted for outlives a session. */
  @Test
  void aNameIsReplacedLongBeforeTheTimeOfItsGrantRunsOut() {
    String first = nameAtHour(0);

    assertThat(nameAtHour(11)).isEqualTo(first);
    assertThat(nameAtHour(12)).isNotEqualTo(first).matches(NodeName::isLockName);
  }

  @Test
  void aSlowPickUnderTheReplacedNameDoesNotLookDead() {
    String first = nameAtHour(0);
    String second = nameAtHour(12);

    assertThat(nameAtHour(23)).isEqualTo(second);
    assertThat(looksDead(first)).isFalse();

    assertThat(nameAtHour(24)).isNotIn(first, second);
    assertThat(looksDead(first)).isTrue();
    assertThat(looksDead(second)).isFalse();
  }
}
