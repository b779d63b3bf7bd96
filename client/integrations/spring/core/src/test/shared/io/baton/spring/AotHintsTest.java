package io.baton.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.baton.spring.internal.fence.FenceConfiguration;
import java.sql.PreparedStatement;
import org.junit.jupiter.api.Test;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.TypeHint;
import org.springframework.aot.hint.annotation.ReflectiveRuntimeHintsRegistrar;
import org.springframework.aot.hint.predicate.RuntimeHintsPredicates;
import org.springframework.beans.BeanUtils;
import org.springframework.context.annotation.ImportRuntimeHints;

/**
 * Verifies that ahead-of-time processing keeps the methods and interfaces that the starter uses
 * through reflection or proxies.
 */
final class AotHintsTest {
  public static class Job {
    @OnActive
    public void open() {}
  }

  @Test
  void roleMethodsAreKept() {
    RuntimeHints hints = new RuntimeHints();

    new ReflectiveRuntimeHintsRegistrar().registerRuntimeHints(hints, Job.class);

    assertThat(hints.reflection().typeHints().flatMap(TypeHint::methods))
        .anyMatch(method -> method.getName().equals("open"));
  }

  @Test
  void theFencesProxiesAreKept() {
    RuntimeHints hints = new RuntimeHints();

    for (var registrar : FenceConfiguration.class.getAnnotation(ImportRuntimeHints.class).value()) {
      BeanUtils.instantiateClass(registrar).registerHints(hints, null);
    }

    assertThat(RuntimeHintsPredicates.proxies().forInterfaces(PreparedStatement.class))
        .accepts(hints);
  }
}
