package io.baton.spring;

import static io.baton.spring.Instances.GROUP;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.baton.agent.NotActiveException;
import io.baton.testing.Area;
import io.baton.testing.Tier;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.context.ConfigurableApplicationContext;

final class SeveralGroupsTest {
  private final Instances instances = new Instances();
  private final Diary diary = new Diary();

  static class Jobs {
    private final String member;
    private final Diary diary;

    Jobs(String member, Diary diary) {
      this.member = member;
      this.diary = diary;
    }

    @OnlyWhileActive
    void report(Runnable nested) {
      diary.add(member + " reports");
      nested.run();
    }

    @OnlyWhileActive(group = "billing")
    void bill() {
      diary.add(member + " bills in " + CurrentGrant.lease().group());
    }

    @OnActive(group = "billing")
    void open() {
      diary.add(member + " opens billing");
    }
  }

  @AfterEach
  void stop() {
    instances.close();
  }

  private ConfigurableApplicationContext start(String member) {
    return instances.start(
        member,
        beans -> beans.registerBean(Jobs.class, () -> new Jobs(member, diary)),
        "baton.groups.billing.enabled=true");
  }

  @Test
  @Tag(Tier.SLOW)
  void eachGroupHasItsOwnRoleAndSkippedCallsAreCounted() {
    instances.cluster.createGroup("billing");
    ConfigurableApplicationContext a = start("a");
    instances.cluster.awaitActive(GROUP, "a");
    instances.cluster.awaitActive("billing", "a");
    Jobs jobsOfB = start("b").getBean(Jobs.class);
    instances.cluster.awaitReady("billing", "b");
    instances.cluster.switchover("billing", "b");
    instances.cluster.awaitActive("billing", "b");
    Jobs jobsOfA = a.getBean(Jobs.class);

    assertThatThrownBy(() -> jobsOfA.report(jobsOfA::bill)).isInstanceOf(NotActiveException.class);
    assertThatThrownBy(() -> jobsOfB.report(jobsOfB::bill)).isInstanceOf(NotActiveException.class);
    jobsOfB.bill();

    assertThat(diary.lines())
        .containsExactly("a opens billing", "b opens billing", "a reports", "b bills in billing");
    assertThat(
            a.getBean(MeterRegistry.class)
                .get("baton.calls.skipped")
                .tags("group", "billing", "method", "Jobs.bill")
                .functionCounter()
                .count())
        .isEqualTo(1);
    assertThat(a.getBean(AgentReport.class).details().get("groups"))
        .asString()
        .contains("billing", "role=PASSIVE");
  }

  @Test
  @Tag(Tier.SOAK)
  @Tag(Area.FRAMEWORKS)
  void aMissingGroupIsCreatedFromItsProperties() {
    String prefix = "baton.groups.billing.create-group.";
    for (String member : List.of("a", "b")) {
      instances.start(
          member,
          beans -> {},
          prefix + "mode=all-active",
          prefix + "demote-deadline=2m",
          prefix + "zones[0]=east",
          prefix + "members.a.priority=1");
      instances.cluster.awaitActive("billing", member);
    }

    assertThatThrownBy(() -> instances.start("c", beans -> {}, "baton.create-group.ttl=5"))
        .hasStackTraceContaining("baton.create-group")
        .hasStackTraceContaining("ttl: '5' is not a duration");
  }
}
