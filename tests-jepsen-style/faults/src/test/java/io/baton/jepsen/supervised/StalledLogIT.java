package io.baton.jepsen.supervised;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.jepsen.cluster.ClusterPlan;
import io.baton.jepsen.cluster.LocalCluster;
import io.baton.jepsen.cluster.OperatorShell;
import io.baton.testing.Area;
import io.baton.testing.Tier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests {@code baton run} with a log collector that is stopped while its pipe is full. */
@Tag(Tier.GATE)
@Tag(Area.PROGRAMS)
@Timeout(600)
final class StalledLogIT {
  /** The service prints nothing at its first start, and fails with much output at its second. */
  private static final String STEPS =
      """
      await() { timeout 60 sh -c "until $1; do sleep 0.2; done" || { echo "not: $1"; exit 1; }; }
      baton group create web --ttl 30s --timeout 1m
      mkfifo pipe
      cat pipe >collected & collector=$!
      baton run web --member a --restarts 1 -- sh -c '
        test -e first || { echo $$ >first; exec sleep 600; }
        :>second; seq 9000; echo last words; exit 3' >pipe 2>&1 & supervisor=$!
      trap 'kill -CONT $collector 2>/dev/null && kill $supervisor || :' EXIT
      await 'test -s first'
      kill -STOP $collector
      await '! dd if=/dev/zero of=pipe bs=1 count=100000 oflag=nonblock 2>/dev/null'

      kill -KILL "$(cat first)"
      await 'test -e second'
      await 'baton history web | grep -q "exited with status 3"'
      kill $supervisor
      await 'baton history web -o json | grep -q MEMBER_GONE'

      kill -CONT $collector
      wait $supervisor
      wait $collector
      tr -d '\\000' <collected
      """;

  @Test
  void theServiceIsRestartedAndItsFailureIsReportedAndTheLogCatchesUp() throws Exception {
    try (LocalCluster cluster = LocalCluster.started(ClusterPlan.of(1))) {
      assertThat(OperatorShell.of(cluster).run(STEPS))
          .containsSubsequence(
              "baton: active under epoch", "baton: restarting the command", "baton: giving up on")
          .contains("8999\n9000\nlast words\n");
    }
  }
}
