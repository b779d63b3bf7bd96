package io.baton.jepsen.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.baton.testing.Tier;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag(Tier.SLOW)
class BulkJoinTest {
  @Test
  void joinsEverySessionWithBoundedConcurrency() throws InterruptedException {
    Set<Integer> joined = ConcurrentHashMap.newKeySet();
    AtomicInteger waiting = new AtomicInteger();
    AtomicInteger maxWaiting = new AtomicInteger();

    BulkJoin.joinAll(
        new Sessions() {
          @Override
          public CompletableFuture<?> join(int session) {
            maxWaiting.accumulateAndGet(waiting.incrementAndGet(), Math::max);
            return CompletableFuture.runAsync(() -> {
              joined.add(session);
              waiting.decrementAndGet();
            });
          }
        });

    assertThat(joined).hasSize(Sessions.SIZE);
    assertThat(maxWaiting.get()).isBetween(1, 256);
  }

  @Test
  void failsIfOneSessionCannotJoin() {
    Sessions sessions =
        new Sessions() {
          @Override
          public CompletableFuture<?> join(int session) {
            return session == 7
                ? CompletableFuture.failedFuture(new IllegalStateException("simulated failure"))
                : CompletableFuture.completedFuture(null);
          }
        };

    assertThatExceptionOfType(CompletionException.class)
        .isThrownBy(() -> BulkJoin.joinAll(sessions))
        .withMessageContaining("simulated failure");
  }

  /** A stub {@link SessionSet} for which subclasses implement only {@code join}. */
  private abstract static class Sessions implements SessionSet {
    static final int SIZE = 1_000;

    @Override
    public int size() {
      return SIZE;
    }

    @Override
    public long ttlMillis() {
      return 3_000;
    }

    @Override
    public long intervalMillis() {
      return 1_000;
    }

    @Override
    public CompletableFuture<?> renew(int session) {
      return CompletableFuture.completedFuture(null);
    }

    @Override
    public int remaining() {
      return SIZE;
    }

    @Override
    public void close() {}
  }
}
