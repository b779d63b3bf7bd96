package io.baton.run.stuck;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.run.os.ThreadState;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ProcessEvidenceTest {
  @Test
  void theSummaryPutsTellingCallsBeforeIdleThreadsAndTheLogIsBounded() {
    List<ThreadState> threads = new ArrayList<>();
    threads.add(new ThreadState(1, 1, "app", 'S', 0, "poll", ""));
    for (int id = 2; id < 2_000; id++) {
      threads.add(new ThreadState(1, id, "pool", 'S', 0, "futex", ""));
    }
    threads.add(new ThreadState(1, 2_000, "worker", 'S', 0, "wait4", "do_wait"));
    threads.add(new ThreadState(2_001, 2_001, "gzip", 'D', 0, "", ""));

    ProcessEvidence evidence = new ProcessEvidence(threads);

    assertThat(evidence.summary())
        .isEqualTo(
            "gzip waits uninterruptibly; thread worker waits in wait4 (do_wait); app waits in poll;"
                + " thread pool waits in futex");
    assertThat(evidence.lines()).hasSize(101).endsWith("  and 1901 more threads");
  }

  @Test
  void aProcessThatIsGoneLeavesNoEvidence() {
    assertThat(ProcessEvidence.ofTrees(List.of(Integer.MAX_VALUE)).summary()).isEmpty();
  }
}
