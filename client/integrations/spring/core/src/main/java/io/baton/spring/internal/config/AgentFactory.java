package io.baton.spring.internal.config;

import io.baton.agent.Agent;
import io.baton.agent.AgentBuilder;
import io.baton.agent.Readiness;
import io.baton.agent.ReportableException;
import io.baton.agent.internal.runtime.RunningAgent;
import io.baton.spring.AgentStarter;
import io.baton.spring.ApplicationHealth;
import io.baton.spring.BatonProperties;
import io.baton.spring.internal.ConfiguredGroups;
import io.baton.spring.internal.ExtendedProperties;
import io.baton.spring.internal.role.AgentLifecycle;
import io.baton.spring.internal.role.ApplicationRoles;
import java.time.Duration;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.Environment;
import org.springframework.util.function.SingletonSupplier;

/** Builds the agent from the properties, and reports invalid settings by their property names. */
public final class AgentFactory {
  private static final String CHECK = "spring";
  private static final Logger LOG = LoggerFactory.getLogger(AgentFactory.class);

  private final BatonProperties properties;
  private final ExtendedProperties extended;
  private final ConfiguredGroups groups;
  private final ApplicationRoles roles;
  private final ConfigurableApplicationContext context;
  private final DatabaseCheck databases;
  private final SingletonSupplier<AgentLifecycle> lifecycle;

  /** Creates a factory for one application. */
  public AgentFactory(
      BatonProperties properties,
      ExtendedProperties extended,
      ConfiguredGroups groups,
      ApplicationRoles roles,
      ConfigurableApplicationContext context) {
    this.properties = properties;
    this.extended = extended;
    this.groups = groups;
    this.roles = roles;
    this.context = context;
    this.databases = new DatabaseCheck(context.getBeanFactory(), Duration.ofSeconds(1));
    this.lifecycle = SingletonSupplier.of(() -> context.getBean(AgentLifecycle.class));
  }

  /** Starts the agent, which connects in the background. */
  public Agent start(Coordination coordination, AgentStarter starter) {
    AgentBuilder builder = Agent.builder().shutdownHook(false); // see GracefulShutdown
    coordination.configure(builder);
    ConfiguredGroups.Membership defaultGroup = groups.defaultGroup();
    try {
      addAgentSettings(builder, context.getEnvironment());
      for (ConfiguredGroups.Membership each : groups.others()) {
        addGroup(builder, each).listener(roles.attach(each.group()));
      }
      // The default group comes last, so that the starter's group settings apply to it.
      Agent agent =
          starter.start(addGroup(builder, defaultGroup), roles.attach(defaultGroup.group()));
      if (hasDefaultChecks() && agent instanceof RunningAgent running) {
        running.configureJoins((name, group) -> group.check(CHECK, () -> checkApplication(name)));
      }
      groups.all().forEach(each -> LOG.info("Joining group {} as {}", each.group(), each.member()));
      return agent;
    } catch (RuntimeException e) {
      throw SettingErrors.translate(e, groups);
    }
  }

  private void addAgentSettings(AgentBuilder builder, Environment environment) {
    builder
        .zone(properties.zone())
        .haltWhenStuck(properties.haltWhenStuck())
        .expectRestart(extended.expectRestart());
    if (!extended.rollout().isEmpty()) {
      builder.rollout(extended.rollout(), extended.rolloutTrial());
    }
    Optional.ofNullable(extended.settleTime()).ifPresent(builder::settleTime);
    Optional.ofNullable(extended.margin()).ifPresent(builder::margin);
    // The agent computes these defaults itself, so they cannot be declared as constant defaults of
    // the properties.
    Binder binder = Binder.get(environment);
    binder.bind("baton.host", String.class).ifBound(builder::host);
    binder.bind("baton.close-timeout", Duration.class).ifBound(builder::closeTimeout);
  }

  private AgentBuilder addGroup(AgentBuilder builder, ConfiguredGroups.Membership membership) {
    ExtendedProperties.Group settings = membership.settings();
    builder
        .group(membership.group())
        .member(membership.member())
        .readiness(Readiness.SYNCING)
        .address(settings.address())
        .weight(settings.weight())
        .checksWhileActive(settings.checksWhileActive())
        .allowSpecCommands(settings.allowSpecCommands());
    roles.slotTask(membership.group()).ifPresent(builder::runPerSlot);
    settings.metadata().forEach(builder::metadata);
    settings.progress().forEach(builder::progress);
    if (!settings.createGroup().isEmpty()) {
      builder.createGroup(settings.createGroup());
    }
    ObjectProvider<ApplicationHealth> health = context.getBeanProvider(ApplicationHealth.class);
    for (String path : settings.followHealth()) {
      builder.check(path.replace('/', '-'), new HealthIndicatorCheck(path, this::isReady, health));
    }
    if (hasDefaultChecks()) {
      builder.check(CHECK, () -> checkApplication(membership.group()));
    }
    return builder;
  }

  private boolean hasDefaultChecks() {
    return extended.defaultChecks() && !extended.local();
  }

  /** Passes during startup, for the reason that {@link HealthIndicatorCheck} gives. */
  private void checkApplication(String group) throws ReportableException {
    if (isReady()) {
      databases.run();
    } else if (roles.isRunning()) {
      lifecycle.obtain().requireAcceptingIfActive(group);
    }
  }

  private boolean isReady() {
    return roles.isRunning() && lifecycle.obtain().isReady();
  }
}
