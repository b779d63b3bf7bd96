package io.baton.coordinator.raft.voters;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.coordinator.raft.VoterId;
import io.baton.coordinator.raft.voters.RejoinPolicy.Applicant;
import io.baton.coordinator.raft.voters.RejoinPolicy.Decision;
import io.baton.coordinator.service.level.LevelPolicy;
import io.baton.coordinator.state.model.CoordinatorInfo;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RejoinPolicyTest {
  private static final int LEVEL = LevelPolicy.CURRENT.oldestServed();
  private static final CoordinatorInfo REGISTERED =
      new CoordinatorInfo("n1", "second", "a:1", "a:2", "a:3", false, 1);
  private static final Applicant EMPTY = new Applicant("third", true, 0);

  @Test
  void anEmptyDirectoryGetsTheNextGenerationAndKeepsItInARetry() {
    Decision expected = new Decision.Replace(REGISTERED.withDirectory("third", 2));

    assertThat(decide(EMPTY)).isEqualTo(expected);
    assertThat(decide(new Applicant("third", false, 2))).isEqualTo(expected);
  }

  @Test
  void aFounderThatIsStillEmptyIsNotReplacedByItself() {
    assertThat(RejoinPolicy.decide(REGISTERED.withDirectory("third", 0), EMPTY, LEVEL, 3, 2))
        .isEqualTo(new Decision.AlreadyVoter());
  }

  @ParameterizedTest
  @CsvSource({"first, 0, true", "abandoned, 1, true", "second, 1, false", "third, 2, false"})
  void theLeaderAndTheDirectoryAgreeOnWhetherItWasReplaced(
      String directory, int generation, boolean replaced) {
    assertThat(decide(new Applicant(directory, false, generation)) instanceof Decision.Refuse)
        .isEqualTo(replaced);
    assertThat(
            RejoinPolicy.isReplaced(
                new VoterId("n1", generation, directory), VoterId.of(REGISTERED)))
        .isEqualTo(replaced);
  }

  @ParameterizedTest
  @CsvSource({
    "2, 1, false",
    "3, 1, false",
    "3, 2, true",
    "4, 2, false",
    "5, 2, false",
    "5, 3, true"
  })
  void theOthersMustBeAMajority(int voters, int others, boolean allowed) {
    assertThat(
            RejoinPolicy.decide(REGISTERED, EMPTY, LEVEL, voters, others)
                instanceof Decision.Replace)
        .isEqualTo(allowed);
  }

  @Test
  void waitsUntilTheLeaderHasRaisedTheLevel() {
    assertThat(RejoinPolicy.decide(REGISTERED, EMPTY, LEVEL - 1, 3, 2))
        .asString()
        .contains("not raised");
  }

  @Test
  void onlyARejoinedDirectoryChangesTheRaftPeerId() {
    assertThat(new VoterId("n1", 0, "first")).hasToString("n1").isEqualTo(VoterId.parse("n1"));
    assertThat(VoterId.of(REGISTERED))
        .hasToString("n1~1~second")
        .isEqualTo(VoterId.parse("n1~1~second"));
  }

  private static Decision decide(Applicant applicant) {
    return RejoinPolicy.decide(REGISTERED, applicant, LEVEL, 3, 2);
  }
}
