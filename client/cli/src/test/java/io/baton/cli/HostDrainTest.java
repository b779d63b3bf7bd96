package io.baton.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.agent.Cause;
import io.baton.agent.Lease;
import io.baton.agent.RoleListener;
import io.baton.proto.v1.Mode;
import io.baton.testing.Area;
import io.baton.testing.Tier;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests how many groups the drain of a host moves, with real agents. */
@Tag(Tier.GATE)
@Tag(Area.OPERATIONS)
final class HostDrainTest {
  private static final RoleListener CANNOT_START =
      new RoleListener() {
        @Override
        public void onActive(Lease lease) {
          throw new IllegalStateException("the disk is full");
        }

        @Override
        public void onPassive(Cause cause) {}
      };

  private LiveCluster cluster;

  private void startTwoGroupsOnOneHost() throws IOException {
    cluster = new LiveCluster();
    for (String group : List.of("mail", "web")) {
      cluster.createGroup(group, Mode.MODE_ACTIVE_PASSIVE);
      cluster.join(group, group + "-1", member -> member.host("h1"));
    }
    cluster.join("web", "web-2", member -> member.host("h2"));
  }

  @AfterEach
  void stop() {
    cluster.close();
  }

  @Test
  void aParallelDrainAsksAllGroupsBeforeTheFirstHasMoved() throws IOException {
    startTwoGroupsOnOneHost();
    cluster.join("mail", "mail-2", member -> member.host("h2"));
    assertThat(cluster.baton("drain web web-1 --parallel 2").err()).contains("requires --host");

    assertThat(cluster.baton("drain --host h1 --parallel 2").code()).isZero();

    assertThat(cluster.baton("history -o json").out().split("LEASE_ENDED", 2)[0])
        .containsPattern("(?s)HOST_DRAINED.*LEASE_RELEASE_REQUESTED.*LEASE_RELEASE_REQUESTED");
  }

  @Test
  void aRoleWhoseSuccessorCannotStartReturnsAndTheOtherGroupsMove() throws IOException {
    startTwoGroupsOnOneHost();
    cluster.join("mail", "mail-2", member -> member.host("h2").listener(CANNOT_START));

    CommandRun first = cluster.baton("drain --host h1");
    CommandRun repeated = cluster.baton("drain --host h1");

    assertThat(first.err())
        .contains("returned to mail-1", "mail-2 failed to start", "IllegalStateException")
        .doesNotContain("the disk is full");
    assertThat(repeated.err())
        .contains("mail-1 of mail keeps the role, because mail-2 cannot start");
    assertThat(List.of(first.code(), repeated.code())).containsOnly(1);
    assertThat(cluster.holders()).containsExactly("mail-1", "web-2");
  }
}
