package io.baton.spring;

import io.baton.agent.runtime.AgentRuntime;
import io.baton.testkit.TestCluster;
import io.baton.testkit.TestGroup;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.springframework.boot.Banner;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.boot.autoconfigure.context.LifecycleAutoConfiguration;
import org.springframework.boot.autoconfigure.context.PropertyPlaceholderAutoConfiguration;
import org.springframework.boot.autoconfigure.task.TaskSchedulingAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.scheduling.annotation.EnableScheduling;

/** Starts a test cluster, and Spring applications that join one group in it. */
final class Instances implements AutoCloseable {
  static final String GROUP = "reports";

  /**
   * A job duration that is longer than the group's TTL of one minute, but shorter than its demote
   * deadline.
   */
  static final Duration LONG_JOB = Duration.ofSeconds(90);

  private static final Duration PROMOTE_DEADLINE = Duration.ofSeconds(30);
  private static final Duration DEMOTE_DEADLINE = Duration.ofMinutes(3);

  final TestCluster cluster = TestCluster.start();
  private final List<ConfigurableApplicationContext> running = new CopyOnWriteArrayList<>();
  private final Class<?> application;

  /**
   * The application under test. Database auto-configuration is off, so a test that needs a database
   * declares its own beans.
   */
  @EnableAutoConfiguration(
      excludeName = {
        "org.springframework.boot.autoconfigure.jdbc.DataSourceAutoConfiguration",
        "org.springframework.boot.autoconfigure.orm.jpa.HibernateJpaAutoConfiguration"
      })
  @EnableScheduling
  static class Application {}

  @ImportAutoConfiguration({
    AopAutoConfiguration.class,
    BatonAutoConfiguration.class,
    LifecycleAutoConfiguration.class,
    PropertyPlaceholderAutoConfiguration.class,
    TaskSchedulingAutoConfiguration.class
  })
  @EnableScheduling
  static class MinimalApplication {}

  /** Returns instances without most of Boot's auto-configuration, which start much faster. */
  static Instances minimal() {
    return new Instances(MinimalApplication.class);
  }

  Instances() {
    this(Application.class);
  }

  private Instances(Class<?> application) {
    this.application = application;
    cluster.createGroup(
        GROUP, TestGroup.activePassive().deadlines(PROMOTE_DEADLINE, DEMOTE_DEADLINE));
  }

  ConfigurableApplicationContext start(
      String member, Consumer<GenericApplicationContext> beans, String... properties) {
    ApplicationContextInitializer<GenericApplicationContext> initializer =
        context -> {
          context.registerBean(AgentRuntime.class, () -> cluster.runtimeOf(member));
          beans.accept(context);
        };
    ConfigurableApplicationContext context =
        new SpringApplicationBuilder(application)
            .bannerMode(Banner.Mode.OFF)
            .registerShutdownHook(false)
            .initializers(initializer)
            .properties(
                "logging.level.root=warn",
                "baton.endpoints=" + cluster.endpoint(),
                "baton.group=" + GROUP,
                "baton.member=" + member)
            .properties(properties)
            .run();
    running.add(context);
    return context;
  }

  @Override
  public void close() {
    running.forEach(ConfigurableApplicationContext::close);
    cluster.close();
  }
}
