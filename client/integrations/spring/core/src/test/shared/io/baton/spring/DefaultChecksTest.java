package io.baton.spring;

import static io.baton.spring.GuardedApplication.awaitThat;
import static io.baton.spring.Instances.GROUP;
import static org.assertj.core.api.Assertions.assertThat;

import io.baton.agent.Agent;
import io.baton.agent.Readiness;
import io.baton.agent.watch.GroupMember;
import io.baton.agent.watch.GroupWatch;
import io.baton.testing.Area;
import io.baton.testing.Tier;
import io.baton.testkit.TestCluster;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.context.ConfigurableApplicationContext;

/** Tests that an instance follows its databases and its readiness state without any property. */
@Tag(Tier.SOAK)
@Tag(Area.FRAMEWORKS)
final class DefaultChecksTest {
  private Instances instances = Instances.minimal();

  @AfterEach
  void stop() {
    instances.close();
  }

  private ConfigurableApplicationContext start(
      String member, DataSource database, String... properties) {
    return instances.start(
        member,
        beans -> beans.registerBean("orders", DataSource.class, () -> database),
        properties);
  }

  private static GroupMember await(GroupWatch watch, String id, Readiness readiness) {
    awaitThat(() -> member(watch, id).filter(each -> each.readiness() == readiness).isPresent());
    return member(watch, id).orElseThrow();
  }

  private static Optional<GroupMember> member(GroupWatch watch, String id) {
    return Optional.ofNullable(watch.latest().members().get(id));
  }

  @Test
  void withoutActuatorTheRoleGoesToTheInstanceThatHasItsDatabase() {
    TestCluster cluster = instances.cluster;
    SwitchableDatabase ofA = new SwitchableDatabase();
    SwitchableDatabase ofB = new SwitchableDatabase();
    ConfigurableApplicationContext a = start("a", ofA);
    cluster.awaitActive(GROUP, "a");
    start("b", ofB);
    GroupWatch watch = a.getBean(GroupWatch.class);

    ofB.stop();
    assertThat(await(watch, "b", Readiness.UNHEALTHY).readinessDetail())
        .contains("orders")
        .doesNotContain(SwitchableDatabase.SECRET);
    ofA.stop();
    await(watch, "a", Readiness.UNHEALTHY);
    cluster.advanceTime(Duration.ofMinutes(2));
    assertThat(cluster.active(GROUP)).containsExactly("a");
    assertThat(a.getBean(Agent.class).isBroken()).isFalse();

    ofB.start();
    cluster.awaitActive(GROUP, "b");
  }

  @Test
  void aGroupThatIsJoinedAtRuntimeFollowsTheDatabaseToo() {
    SwitchableDatabase database = new SwitchableDatabase();
    Agent agent = start("a", database).getBean(Agent.class);
    agent.join("tenant", group -> group.createGroup(Map.of()).readiness(Readiness.READY));

    database.stop();

    awaitThat(() ->
        agent.problems().stream()
            .anyMatch(each -> each.group().equals("tenant") && each.message().contains("orders")));
  }

  @Test
  void aHolderThatRefusesTrafficYieldsToAStandbyThatHasTheChecksOff() {
    ConfigurableApplicationContext a = instances.start("a", beans -> {});
    instances.cluster.awaitActive(GROUP, "a");
    SwitchableDatabase ofB = new SwitchableDatabase();
    ofB.stop();
    start("b", ofB, "baton.default-checks=false");

    AvailabilityChangeEvent.publish(a, ReadinessState.REFUSING_TRAFFIC);

    instances.cluster.awaitActive(GROUP, "b");
    await(a.getBean(GroupWatch.class), "a", Readiness.SYNCING);
    assertThat(ofB.requests()).isZero();
  }

  @Test
  void ofActuatorsIndicatorsOnlyThoseOfDatabasesCount() {
    instances.close();
    instances = new Instances();
    AtomicBoolean up = new AtomicBoolean();
    ConfigurableApplicationContext a =
        instances.start(
            "a",
            beans -> {
              beans.getBeanFactory().registerSingleton("mail", OwnVersion.indicator(() -> false));
              beans
                  .getBeanFactory()
                  .registerSingleton("mongoHealthContributor", OwnVersion.indicator(up::get));
            });
    GroupWatch watch = a.getBean(GroupWatch.class);

    assertThat(await(watch, "a", Readiness.UNHEALTHY).readinessDetail()).contains("mongo is DOWN");
    up.set(true);
    await(watch, "a", Readiness.READY);
  }
}
