package io.baton.spring;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.springframework.aot.hint.annotation.Reflective;

/**
 * Marks a bean method that runs only while this instance is active. A planned handover waits for
 * the method and its transaction, and {@link CurrentGrant} returns the lease that it runs under.
 *
 * <p>On a passive instance a {@code void} method is skipped, and any other method throws {@link
 * io.baton.agent.NotActiveException}. As with {@code @Transactional}, a call from within the same
 * bean is not intercepted.
 */
@Documented
@Reflective
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface OnlyWhileActive {
  /** Whether a {@code void} method also throws on a passive instance, instead of being skipped. */
  boolean orThrow() default false;

  /** A group under {@code baton.groups}. The default is {@code baton.group}. */
  String group() default "";
}
