package io.baton.coordinator.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.coordinator.service.session.ToAgent;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests when a leader that receives only renewals proposes rounds and asks for ticks. */
final class IdleLeaderTest {
  private final Cluster cluster = new Cluster(3);
  private final Agent holder = cluster.member("holder");
  private final Agent standby = cluster.member("standby");

  @Test
  void aHoldersRenewalsMakeEmptyRoundsUnnecessary() {
    int before = cluster.leader().log.proposed.size();
    for (int second = 0; second < 4; second++) {
      holder.keepAlive();
      cluster.run(1_000);
    }
    assertThat(cluster.leader().log.proposed).hasSize(before + 4);
  }

  @Test
  void aStandbysRenewalWaitsForAThirdOfAKeepaliveInterval() {
    standby.keepAlive();
    cluster.run(330);
    assertThat(standby.stream.all(ToAgent.Ack.class)).isEmpty();
    cluster.run(10);
    assertThat(standby.stream.all(ToAgent.Ack.class)).hasSize(1);
  }

  /** Otherwise each renewal would have to read the settings of all these groups. */
  @Test
  void aStandbyInManyGroupsRenewsAsPromptlyAsAHolder() {
    LargeCluster large = new LargeCluster(1);
    List<String> groups = IntStream.rangeClosed(0, 100).mapToObj(i -> "g" + i).toList();
    groups.forEach(large::createGroup);
    var _ = large.agent("holder", groups);
    large.run(5_000);
    ObedientAgent idle = large.agent("standby", groups);
    large.run(1_000);
    large.cluster.run(500);
    assertThat(idle.activeEpochs()).isEmpty();
    int before = large.cluster.leader().log.proposed.size();

    idle.keepAlive();
    large.cluster.run(100);

    assertThat(large.cluster.leader().log.proposed.stream().skip(before))
        .anyMatch(round -> !round.renewals().isEmpty());
  }

  @Test
  void aHoldersRenewalDoesNotWaitForThatOfAStandby() {
    standby.keepAlive();
    holder.keepAlive();
    cluster.run(100);
    assertThat(holder.stream.all(ToAgent.Ack.class)).hasSize(1);
  }

  @Test
  void theRoundOfAnyCommandCarriesAStandbysWaitingRenewal() {
    standby.keepAlive();
    cluster.setTtl(6_000);
    assertThat(standby.stream.all(ToAgent.Ack.class)).hasSize(1);
  }

  @Test
  void asksForATickRightAfterTheNextExpiry() {
    cluster.run(5_000, standby);
    long nanos = cluster.node().nextDeadlineNanos() - cluster.leader().ticker.nanos();
    assertThat(Duration.ofNanos(nanos)).as("just over the drift bound").hasMillis(51);

    cluster.jump(51);
    cluster.commit();

    assertThat(cluster.holder()).isEqualTo("standby");
  }
}
