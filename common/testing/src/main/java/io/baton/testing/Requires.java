package io.baton.testing;

import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.lang.reflect.AnnotatedElement;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Declares what a test needs. {@code scripts/prove} provides it. Elsewhere, the test is skipped if
 * something is missing. The needs of a method, its class and the superclasses add up.
 */
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@Inherited
@ExtendWith(Requires.Condition.class)
public @interface Requires {
  /** Returns the needs. */
  Need[] value();

  /** Skips a test whose needs are not met. */
  final class Condition implements ExecutionCondition {
    /** Returns the needs that a method declares, or a class with its super and outer classes. */
    public static Set<Need> needsOf(AnnotatedElement element) {
      Set<Need> needs = EnumSet.noneOf(Need.class);
      Requires declared = element.getDeclaredAnnotation(Requires.class);
      if (declared != null) {
        needs.addAll(Arrays.asList(declared.value()));
      }
      if (element instanceof Class<?> type) {
        for (Class<?> other : Arrays.asList(type.getSuperclass(), type.getEnclosingClass())) {
          if (other != null) {
            needs.addAll(needsOf(other));
          }
        }
      }
      return needs;
    }

    @Override
    public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
      List<Need> missing =
          context.getElement().map(Condition::needsOf).orElse(Set.of()).stream()
              .filter(need -> !need.isMet())
              .toList();
      return missing.isEmpty()
          ? ConditionEvaluationResult.enabled("all needs are met")
          : ConditionEvaluationResult.disabled("needs " + missing + "; run scripts/prove as root");
    }
  }
}
