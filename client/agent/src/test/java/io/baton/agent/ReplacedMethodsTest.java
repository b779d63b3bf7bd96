package io.baton.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.baton.agent.internal.runtime.AbstractAgent;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Verifies that a {@link GroupHandle} and the methods of {@link Agent} that it replaces agree. */
final class ReplacedMethodsTest {
  private static final Map<Class<?>, Object> SAMPLES =
      Map.of(
          String.class,
          "text",
          int.class,
          3,
          long.class,
          4L,
          double.class,
          0.5,
          boolean.class,
          true,
          Duration.class,
          Duration.ofSeconds(6),
          Readiness.class,
          Readiness.UNHEALTHY,
          Optional.class,
          Optional.empty(),
          List.class,
          List.of());

  private final List<String> calls = new ArrayList<>();

  static Stream<Method> methodsOfTheHandle() {
    return Stream.of(GroupHandle.class.getMethods())
        .filter(method -> !method.isDefault())
        .filter(method -> !Set.of("name", "demoteDeadline").contains(method.getName()));
  }

  @ParameterizedTest
  @MethodSource("methodsOfTheHandle")
  void aReplacedMethodCallsTheHandle(Method method) throws Exception {
    Agent agent = agentWithHandles(Set.of("a", "b"));

    Agent.class
        .getMethod(
            method.getName(),
            prepend(String.class, method.getParameterTypes()).toArray(Class<?>[]::new))
        .invoke(agent, prepend("b", arguments(method)).toArray());

    assertThat(calls).containsExactly(describe(method, prepend("b", arguments(method))));
  }

  @ParameterizedTest
  @MethodSource("methodsOfTheHandle")
  void theHandleOfAProgramsOwnAgentCallsTheReplacedMethod(Method method) throws Exception {
    method.invoke(ownAgent(Set.of("a", "b")).group("b"), arguments(method));

    assertThat(calls).containsExactly(describe(method, prepend("b", arguments(method))));
  }

  @Test
  void aHandleNeedsTheNameOfOneOfSeveralGroups() {
    Agent several = ownAgent(Set.of("a", "b"));

    assertThat(ownAgent(Set.of("a")).group().name()).isEqualTo("a");
    assertThatIllegalStateException()
        .isThrownBy(several::group)
        .withMessageContaining("group(name)");
    assertThatIllegalArgumentException().isThrownBy(() -> several.group("c"));
  }

  /** Returns an agent that was written before there were handles. */
  private Agent ownAgent(Set<String> groups) {
    return proxy(
        Agent.class,
        (self, method, arguments) ->
            switch (method.getName()) {
              case "groups" -> groups;
              case "group" -> InvocationHandler.invokeDefault(self, method, arguments);
              default -> record(method, Stream.of(arguments));
            });
  }

  private Agent agentWithHandles(Set<String> groups) {
    return new AbstractAgent() {
      @Override
      public GroupHandle group(String name) {
        return proxy(
            GroupHandle.class,
            (self, method, arguments) ->
                record(method, prepend(name, arguments == null ? new Object[0] : arguments)));
      }

      @Override
      public Set<String> groups() {
        return groups;
      }

      @Override
      public void observe(ActiveObserver observer) {}

      @Override
      public boolean isConnected() {
        return true;
      }

      @Override
      public Optional<String> problem() {
        return Optional.empty();
      }

      @Override
      public void close() {}
    };
  }

  private Object record(Method method, Stream<Object> arguments) {
    calls.add(describe(method, arguments));
    return SAMPLES.get(method.getReturnType());
  }

  private static String describe(Method method, Stream<Object> arguments) {
    return method.getName() + arguments.toList();
  }

  private static Object[] arguments(Method method) {
    return Stream.of(method.getParameterTypes()).map(SAMPLES::get).toArray();
  }

  private static Stream<Object> prepend(Object first, Object[] rest) {
    return Stream.concat(Stream.of(first), Stream.of(rest));
  }

  private static <T> T proxy(Class<T> type, InvocationHandler handler) {
    return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
  }
}
