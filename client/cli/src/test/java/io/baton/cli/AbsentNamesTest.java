package io.baton.cli;

import static io.baton.cli.LiveCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.baton.agent.Agent;
import io.baton.proto.v1.Mode;
import io.baton.testing.Area;
import io.baton.testing.Tier;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests what an operator sees before a drain, and after members have gone, with real agents. */
@Tag(Tier.GATE)
@Tag(Area.OPERATIONS)
final class AbsentNamesTest {
  private LiveCluster cluster;

  @BeforeEach
  void start() throws IOException {
    cluster = new LiveCluster();
    cluster.createGroup("web", Mode.MODE_ACTIVE_PASSIVE);
  }

  @AfterEach
  void stop() {
    cluster.close();
  }

  @Test
  void aDrainedHostIsAWarningOnlyWhileItHasMembers() {
    Agent first = join("web", "a", "h1");
    join("web", "b", "h2");
    join("web", "c", "h3");
    assertThat(cluster.baton("drain --host h1").code()).isZero();
    assertThat(cluster.baton("status --check").code()).isEqualTo(10);

    first.close();

    eventually(() -> cluster.baton("status").out().contains("host h1 is drained and absent"));
    assertThat(cluster.baton("status --check").code()).isZero();

    cluster.start("web", "a", member -> member.host("h1"));

    eventually(() -> cluster.baton("status --check").code() == 10);
    assertThat(cluster.baton("status").out()).contains("host h1 is drained. Try");
  }

  @Test
  void oneCommandForgetsAllAbsentNames() {
    join("web", "a", "h1");
    join("web", "b", "h2");
    Agent last = join("web", "c", "h3");
    for (String drain : List.of("web c", "--host h3", "--host h4 --skip-host-check")) {
      assertThat(cluster.baton("drain " + drain).code()).isZero();
    }
    last.close();
    eventually(() -> cluster.baton("status").out().contains("2 hosts are drained and absent"));

    assertThat(cluster.baton("forget --absent --for-at-least 1d").out())
        .isEqualTo("There is nothing to forget.\n");
    assertThat(cluster.baton("forget --absent --dry-run").out())
        .containsPattern("host drain +h4")
        .containsPattern("member drain +web +c")
        .contains("would forget 4 records");
    assertThat(cluster.baton("forget --absent nothing --dry-run").code())
        .isEqualTo(cluster.baton("forget --absent nothing").code())
        .isNotZero();
    assertThat(cluster.baton("forget --absent").out()).contains("Forgot 4 records.");

    assertThat(cluster.baton("status").out()).doesNotContain("drained");
  }

  @Test
  void aDrainWithADurationEndsByItself() {
    join("web", "a", "h1");
    join("web", "b", "h2");

    assertThat(cluster.baton("drain web b --for 200ms").code()).isZero();

    eventually(() -> cluster.baton("history web").out().contains("time limit"));
    assertThat(cluster.baton("status --check").code()).isZero();
  }

  @Test
  void aDryRunTellsWhatTheDrainThenDoes() {
    cluster.createGroup("single", Mode.MODE_ACTIVE_PASSIVE);
    join("single", "s", "h1");
    join("web", "a", "h1");
    join("web", "b", "h1");
    join("web", "c", "h2");

    CommandRun dryRun = cluster.baton("drain --host h1 --dry-run");

    assertThat(dryRun.code()).isZero();
    assertThat(dryRun.out())
        .startsWith("Draining host h1 would move 1 lease.")
        .containsPattern("web +a +c +1")
        .containsPattern("web +would have no standby")
        .containsPattern("single +would stop")
        .containsPattern("single +s +active +keeps its lease");
    assertThat(cluster.baton("drain web a --dry-run -o json").out())
        .contains("\"to\": \"b\"", "\"dryRun\": true");
    assertThat(cluster.baton("history").out()).doesNotContain("DRAINED");

    assertThat(cluster.baton("drain --host h1 --no-wait").code()).isZero();
    eventually(() -> cluster.holders().equals(List.of("s", "c")));
  }

  @Test
  void explainNamesTheLastHolderOfAGroupWithoutMembers() {
    cluster.createGroup("all", Mode.MODE_ALL_ACTIVE);
    join("all", "x", "h1").close();
    Agent holder = join("web", "a", "h1");
    join("web", "b", "h2").close();
    holder.close();

    eventually(() -> cluster.baton("explain web").out().contains("no members left"));

    assertThat(cluster.baton("explain web").out())
        .containsPattern("The last holder was a, until 20\\S+ \\(LEFT\\)")
        .containsPattern("a +20\\S+ +LEFT +h1.*\nb +20\\S+ +LEFT +h2");
    assertThat(cluster.baton("explain web -o json").out()).contains("lastHolder", "formerMembers");
    assertThat(cluster.baton("explain all").out()).contains("The last holder was x");
    assertThat(cluster.baton("status").out())
        .contains("no member is present; the last holder was a", "the last holder was x");
  }

  private Agent join(String group, String id, String host) {
    return cluster.join(group, id, member -> member.host(host));
  }
}
