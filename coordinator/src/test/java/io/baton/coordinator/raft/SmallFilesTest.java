package io.baton.coordinator.raft;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Checks that a corrupt commit index file or vote file is never parsed as a valid number. */
final class SmallFilesTest {
  @Test
  void noBitOfACommitMarkTurnsUnnoticed() {
    UUID group = new UUID(1, 2);
    byte[] mark = CommitIndexFile.encode(group, 17);
    assertThat(CommitIndexFile.decode(group, mark)).hasValue(17);
    assertThat(CommitIndexFile.decode(new UUID(1, 3), mark)).isEmpty();

    for (int bit = 0; bit < mark.length * Byte.SIZE; bit++) {
      byte[] damaged = mark.clone();
      damaged[bit / Byte.SIZE] ^= (byte) (1 << (bit % Byte.SIZE));
      assertThat(CommitIndexFile.decode(group, damaged)).as("bit %d", bit).isEmpty();
    }
  }

  @Test
  void aVoteWithoutAWholeTermHasNone() {
    assertThat(VoteFile.termIn("#a day\nterm=17\nvotedFor=n1\n".getBytes(UTF_8))).hasValue(17);
    assertThat(
            List.of(
                "",
                "tern=17\n",
                "term=1",
                "term=1x\n",
                "term=-1\n",
                "term=" + "9".repeat(19) + "\n"))
        .allMatch(text -> VoteFile.termIn(text.getBytes(UTF_8)).isEmpty());
  }
}
