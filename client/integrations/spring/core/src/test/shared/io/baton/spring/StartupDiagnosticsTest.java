package io.baton.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.baton.agent.lock.Locks;
import io.baton.spring.internal.config.UnknownProperties;
import io.baton.testing.Tier;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.Banner;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.mock.env.MockEnvironment;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.EnableAsync;

/**
 * Verifies that a configuration error fails startup, with a report that names the property and the
 * fix.
 */
@ExtendWith(OutputCaptureExtension.class)
final class StartupDiagnosticsTest {
  @ImportAutoConfiguration(BatonAutoConfiguration.class)
  static class Application {}

  private static ConfigurableApplicationContext start(Class<?> bean, String... properties) {
    return new SpringApplicationBuilder(Application.class, bean)
        .web(WebApplicationType.NONE)
        .bannerMode(Banner.Mode.OFF)
        .registerShutdownHook(false)
        .properties("baton.endpoints=127.0.0.1:1", "baton.group=reports")
        .properties(properties)
        .run();
  }

  static class Plain {}

  private static String report(CapturedOutput output, Class<?> bean, String... properties) {
    assertThatThrownBy(() -> start(bean, properties).close());
    assertThat(output).contains("APPLICATION FAILED TO START");
    return output.getAll().substring(output.getAll().indexOf("Description:"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          baton.member=${BATON_TEST_UNSET}        | baton.member:                   | generated from the host name
          baton.member=DESKTOP-AB12               | baton.member:                   | generated from the host name
          baton.group=                            | baton.group: is not set         | Set it to
          baton.endpoints=                        | baton.endpoints: is not set     | baton.local=true
          baton.local=true                        | baton.local: is true            | BATON_ENDPOINTS
          baton.endpoint=typo                     | baton.endpoint: is not          | endpoints
          baton.fence.enable=true                 | baton.fence.enable: is not      | enabled
          baton.listeners.everywhere=true         | listeners.everywhere: is not    | on-every-instance
          baton.weight=-5                         | baton.weight:                   | Correct baton.weight
          baton.margin=1ms                         | baton.margin:                   | Correct baton.margin
          baton.http=nonsense:port                | baton.http:                     | Correct baton.http
          baton.credentials=no/such/directory     | baton.credentials:              | ca.crt
          baton.state-directory=pom.xml/baton     | baton.state-directory:          | remove the property
          baton.while-active.listener=*           | baton.while-active.listener:    | listeners, scheduled
          baton.groups.mail.whileActive.all=true  | baton.groups.mail.whileactive   | listeners
          baton.fence.enabled=true                | baton.fence.enabled:            | spring.datasource.url
          """)
  void reportsAnInvalidPropertyWithItsFix(
      String property, String named, String fix, CapturedOutput output) {
    assertThat(report(output, Plain.class, property)).containsSubsequence(named, "Action:", fix);
  }

  static class NeedsLocks {
    NeedsLocks(Locks unused) {}
  }

  @Test
  void aDisabledStarterPointsToLocalMode(CapturedOutput output) {
    assertThat(report(output, NeedsLocks.class, "baton.enabled=false"))
        .contains("baton.local=true");
    assertThatThrownBy(CurrentGrant::lease).hasMessageContaining("baton.local=true");
  }

  static class WrongGroup {
    @OnlyWhileActive(group = "biling")
    void bill() {}
  }

  @Test
  void anAnnotationCannotNameAGroupThatIsNotJoined(CapturedOutput output) {
    assertThat(report(output, WrongGroup.class)).contains("baton.groups.biling.enabled=true");
  }

  /** Has the method signature that the Kotlin compiler generates for a {@code suspend} function. */
  static class Suspending {
    @OnlyWhileActive
    Object send(kotlin.coroutines.Continuation<?> continuation) {
      return continuation;
    }
  }

  @Test
  void aSuspendFunctionCannotBeGuarded(CapturedOutput output) {
    assertThat(report(output, Suspending.class)).contains("can return before its work is done");
  }

  @EnableAsync
  static class AsyncSlots {
    @PerSlot
    @Async
    public void serve() {}
  }

  @Test
  void aSlotMethodCannotBeAsynchronous(CapturedOutput output) {
    assertThat(report(output, AsyncSlots.class, "baton.sharded=true"))
        .contains("serve()", "can return before its work is done");
  }

  @EnableAsync
  static class AsyncStop {
    @OnPassive
    @Async
    public void halt() {}
  }

  @Test
  void aStopCannotBeAsynchronous(CapturedOutput output) {
    assertThat(report(output, AsyncStop.class))
        .contains("halt()", "can return before its work is done");
  }

  @Test
  void knownKeysAreAcceptedInEveryForm() {
    start(
            Plain.class,
            "baton.closeTimeout=5s",
            "baton.follow-health[0]=db",
            "baton.metadata.any.key=value",
            "baton.groups.mail.while-active.listeners=")
        .close();
  }

  @Test
  void aProfileCanClearTheEndpointsForLocalMode() {
    start(Plain.class, "baton.local=true", "baton.endpoints=").close();
  }

  private static MockEnvironment withVariables(String... names) {
    Map<String, Object> variables = new HashMap<>();
    Stream.of(names).forEach(name -> variables.put(name, "1"));
    MockEnvironment environment = new MockEnvironment();
    environment
        .getPropertySources()
        .addFirst(new SystemEnvironmentPropertySource("systemEnvironment", variables));
    return environment;
  }

  @Test
  void theVariablesOfOtherProgramsAndOfKubernetesAreAccepted() {
    UnknownProperties.report(
        withVariables(
            "BATON_HOME",
            "BATON_EPOCH",
            "BATON_SERVICE_HOST",
            "BATON_PORT_7000_TCP_ADDR",
            "BATON_FENCE_DB_SERVICE_PORT_SQL",
            "BATON_FENCE_PORT",
            "BATON_LISTENERS_PORT_80_TCP",
            "BATON_FENCE_ENABLED",
            "BATON_FENCE_DATA_SOURCES_0_",
            "BATON_WHILEACTIVE_LISTENERS",
            "BATON_WHILE_ACTIVE_SCHEDULED"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"BATON_FENCE_ENABLE", "BATON_WHILEACTIVE_SCHEDULE"})
  void aMisspelledVariableOfTheStarterIsRefused(String name) {
    assertThatThrownBy(() -> UnknownProperties.report(withVariables(name)))
        .hasMessageContaining(name + ": is not a property of Baton");
  }

  @Test
  void theToolsPropertiesAreAcceptedOnlyAsSystemProperties() {
    Map<String, Object> keys = Map.of("baton.home", "/opt/baton");
    MockEnvironment environment = new MockEnvironment();
    environment.getPropertySources().addFirst(new MapPropertySource("systemProperties", keys));
    UnknownProperties.report(environment);

    environment.getPropertySources().addFirst(new MapPropertySource("application.yaml", keys));
    assertThatThrownBy(() -> UnknownProperties.report(environment))
        .hasMessageContaining("baton.home");
  }

  @Test
  @Tag(Tier.SLOW)
  void anUnreachableCoordinatorNamesTheProperty(CapturedOutput output) {
    try (ConfigurableApplicationContext application = start(Plain.class)) {
      await()
          .atMost(Diary.TIMEOUT)
          .until(() -> output.getAll().contains("coordinator at baton.endpoints=127.0.0.1:1"));
      assertThat(application.getBean(AgentReport.class).details().get("problem"))
          .asString()
          .contains("coordinator");
    }
    assertThat(output).doesNotContain("daemon", "ready()");
    assertThat(output)
        .as("advice that would make every instance active during an outage")
        .doesNotContain("baton.local", "--dev");
  }
}
