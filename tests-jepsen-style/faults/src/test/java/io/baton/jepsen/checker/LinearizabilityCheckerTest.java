package io.baton.jepsen.checker;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.jepsen.checker.GroupAction.Create;
import io.baton.jepsen.checker.GroupAction.Delete;
import io.baton.jepsen.checker.GroupAction.Read;
import io.baton.jepsen.checker.GroupAction.Update;
import io.baton.jepsen.checker.LinearizabilityChecker.Conclusion;
import io.baton.jepsen.checker.LinearizabilityChecker.SearchResult;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests the checker with fixed valid and invalid histories, and with random histories from a
 * register that is correct by construction.
 */
class LinearizabilityCheckerTest {
  private static final int SEARCH_LIMIT = 1_000_000;

  private final List<Operation<GroupAction>> history = new ArrayList<>();

  private void addCompleted(long called, long returned, GroupAction action) {
    history.add(Operation.of("c" + called, called, returned, action));
  }

  private void open(long called, GroupAction action) {
    history.add(Operation.open("c" + called, called, action));
  }

  private SearchResult<GroupAction> checkHistory() {
    return LinearizabilityChecker.check(new GroupModel(), history, SEARCH_LIMIT);
  }

  private Conclusion conclusion() {
    return checkHistory().conclusion();
  }

  @Test
  void aSequentialHistoryIsLinearizable() {
    addCompleted(0, 1, new Create(1_000, 5));
    addCompleted(2, 3, new Read(1_000, 5));
    addCompleted(4, 5, new Update(2_000, 5, 7));
    addCompleted(6, 7, new Read(2_000, 7));
    addCompleted(8, 9, new Delete(true));
    addCompleted(10, 11, new Read(0, 0));

    assertThat(conclusion()).isEqualTo(Conclusion.LINEARIZABLE);
  }

  @Test
  void rejectsAReadOfAValueThatWasOverwrittenBeforeTheReadBegan() {
    addCompleted(0, 1, new Create(1_000, 5));
    addCompleted(2, 3, new Update(2_000, 0, 7));
    addCompleted(4, 5, new Read(1_000, 5));

    SearchResult<GroupAction> result = checkHistory();

    assertThat(result.conclusion()).isEqualTo(Conclusion.BROKEN);
    assertThat(result.stuck()).isEqualTo(history.get(2));
    assertThat(result.longestOrder()).containsExactly(history.get(0), history.get(1));
  }

  @Test
  void aReadDuringAWriteMaySeeTheOldOrTheNewValue() {
    addCompleted(0, 1, new Create(1_000, 5));
    addCompleted(2, 9, new Update(2_000, 0, 7));
    addCompleted(3, 4, new Read(1_000, 5));
    addCompleted(5, 6, new Read(2_000, 7));

    assertThat(conclusion()).isEqualTo(Conclusion.LINEARIZABLE);
  }

  @Test
  void rejectsReadingTheOldValueAfterTheNewOne() {
    addCompleted(0, 1, new Create(1_000, 5));
    addCompleted(2, 9, new Update(2_000, 0, 7));
    addCompleted(3, 4, new Read(2_000, 7));
    addCompleted(5, 6, new Read(1_000, 5));

    assertThat(conclusion()).isEqualTo(Conclusion.BROKEN);
  }

  @Test
  void rejectsTheLossOfAnAcknowledgedWrite() {
    addCompleted(0, 1, new Create(1_000, 5));
    addCompleted(2, 3, new Update(2_000, 0, 7));
    addCompleted(4, 5, new Update(3_000, 5, 9));

    assertThat(conclusion())
        .as("the second update is conditional on a stale revision")
        .isEqualTo(Conclusion.BROKEN);
  }

  @Test
  void rejectsTwoSuccessfulConditionalUpdatesOfOneRevision() {
    addCompleted(0, 1, new Create(1_000, 5));
    addCompleted(2, 8, new Update(2_000, 5, 7));
    addCompleted(3, 9, new Update(3_000, 5, 8));

    assertThat(conclusion()).isEqualTo(Conclusion.BROKEN);
  }

  @Test
  void acceptsTwoConditionalUpdatesOfOneRevisionIfOneFails() {
    addCompleted(0, 1, new Create(1_000, 5));
    addCompleted(2, 8, new Update(2_000, 5, 7));
    addCompleted(3, 9, new Update(3_000, 5, 0));

    assertThat(conclusion()).isEqualTo(Conclusion.LINEARIZABLE);
  }

  @Test
  void rejectsAFailedUpdateWhoseConditionHeld() {
    addCompleted(0, 1, new Create(1_000, 5));
    addCompleted(2, 3, new Update(2_000, 5, 0));

    assertThat(conclusion()).isEqualTo(Conclusion.BROKEN);
  }

  @Test
  void anOperationWithAnUnknownOutcomeMayTakeEffectLateOrNever() {
    addCompleted(0, 1, new Create(1_000, 5));
    open(2, new Update(2_000, 0, 0));
    addCompleted(3, 4, new Read(1_000, 5));
    addCompleted(50, 51, new Read(2_000, 9));

    assertThat(conclusion()).as("later").isEqualTo(Conclusion.LINEARIZABLE);
    history.remove(3);
    assertThat(conclusion()).as("never").isEqualTo(Conclusion.LINEARIZABLE);
  }

  @Test
  void anOperationWithAnUnknownOutcomeTakesEffectAtMostOnce() {
    addCompleted(0, 1, new Create(1_000, 5));
    open(2, new Update(2_000, 0, 0));
    addCompleted(3, 4, new Read(2_000, 9));
    addCompleted(5, 6, new Update(3_000, 9, 11));
    addCompleted(7, 8, new Read(2_000, 12));

    assertThat(conclusion()).isEqualTo(Conclusion.BROKEN);
  }

  @Test
  void aCreateWithAnUnknownOutcomeExplainsAFailedCreate() {
    open(0, new Create(1_000, 0));
    addCompleted(2, 3, new Create(2_000, 0));
    addCompleted(4, 5, new Read(1_000, 5));

    assertThat(conclusion()).isEqualTo(Conclusion.LINEARIZABLE);
  }

  @Test
  void rejectsALowerRevisionAfterADeletion() {
    addCompleted(0, 1, new Create(1_000, 9));
    addCompleted(2, 3, new Delete(true));
    addCompleted(4, 5, new Create(2_000, 8));

    assertThat(conclusion()).isEqualTo(Conclusion.BROKEN);
  }

  @Test
  void givesUpAtTheSearchLimit() {
    for (int i = 0; i < 40; i++) {
      open(0, new Update(1_000 + i, 0, 0));
    }
    addCompleted(1, 2, new Read(5, 5));

    assertThat(LinearizabilityChecker.check(new GroupModel(), history, 10_000).conclusion())
        .isEqualTo(Conclusion.UNDECIDED);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void acceptsHistoriesOfACorrectRegister(long seed) {
    List<Operation<GroupAction>> operations = new RandomHistory(seed).generate(60, 4);

    assertThat(
            LinearizabilityChecker.check(new GroupModel(), operations, SEARCH_LIMIT).conclusion())
        .isEqualTo(Conclusion.LINEARIZABLE);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void rejectsHistoriesOfARegisterThatLostAWrite(long seed) {
    RandomHistory random = new RandomHistory(seed);
    List<Operation<GroupAction>> operations = new ArrayList<>(random.generate(40, 4));
    long after = operations.stream().mapToLong(Operation::calledNanos).max().orElse(0) + 1_000_000;
    operations.add(Operation.of("c", after, after + 1, new Update(7, 0, random.nextRevision())));
    operations.add(Operation.of("c", after + 2, after + 3, new Delete(true)));
    operations.add(Operation.of("c", after + 4, after + 5, new Create(8, random.nextRevision())));
    operations.add(
        Operation.of("c", after + 6, after + 7, new Update(9, 0, random.nextRevision())));
    operations.add(Operation.of("d", after + 8, after + 9, new Read(8, random.nextRevision())));

    assertThat(
            LinearizabilityChecker.check(new GroupModel(), operations, SEARCH_LIMIT).conclusion())
        .isEqualTo(Conclusion.BROKEN);
  }

  /** Returns fixed seeds, because the duration of a search depends on the history. */
  static LongStream seeds() {
    return LongStream.range(0, 100);
  }

  /**
   * Generates a history of concurrent clients on a register that applies each operation atomically.
   */
  private static final class RandomHistory {
    private final Random random;
    private long ttl;
    private long revision;
    private long newest = 1;
    private long lastTtl = 1_000;

    RandomHistory(long seed) {
      random = new Random(seed);
    }

    long nextRevision() {
      return ++newest;
    }

    List<Operation<GroupAction>> generate(int count, int clients) {
      List<Operation<GroupAction>> operations = new ArrayList<>();
      long[] free = new long[clients];
      long[] seen = new long[clients];
      long now = 0;
      for (int i = 0; i < count; i++) {
        int client = random.nextInt(clients);
        now += 10;
        long called = Math.max(free[client], now - random.nextInt(30));
        if (called > now) {
          continue;
        }
        boolean open = random.nextInt(10) == 0;
        boolean happens = !open || random.nextBoolean();
        GroupAction action = applyRandomAction(happens, seen[client]);
        long returned = open ? Operation.NEVER : now + random.nextInt(30);
        seen[client] = open ? seen[client] : Math.max(seen[client], returnedRevision(action));
        free[client] = open ? now + 1 : returned + 1;
        operations.add(new Operation<>("c" + client, called, returned, action));
      }
      return operations;
    }

    /**
     * Applies a random operation. A conditional update uses only a revision that the client has
     * seen.
     */
    private GroupAction applyRandomAction(boolean happens, long seen) {
      int kind = random.nextInt(10);
      if (kind < 4) {
        return new Read(ttl, revision);
      }
      long written = ++lastTtl;
      if (kind < 6) {
        boolean accepted = ttl == 0;
        if (accepted && happens) {
          write(written);
        }
        return new Create(written, accepted ? revision : 0);
      }
      if (kind < 9) {
        long expectedRevision = random.nextBoolean() ? seen : 0;
        boolean accepted = ttl != 0 && (expectedRevision == 0 || expectedRevision == revision);
        if (accepted && happens) {
          write(written);
        }
        return new Update(written, expectedRevision, accepted ? revision : 0);
      }
      boolean exists = ttl != 0;
      if (happens) {
        ttl = 0;
        revision = 0;
      }
      return new Delete(exists);
    }

    private static long returnedRevision(GroupAction action) {
      if (action instanceof Read read) {
        return read.revision();
      }
      if (action instanceof Create create) {
        return create.revision();
      }
      return action instanceof Update update ? update.revision() : 0;
    }

    private void write(long written) {
      ttl = written;
      revision = nextRevision();
    }
  }
}
