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
 * <p>On a passive instance, a scheduler's call of a {@code void} or {@code Scheduled} method is
 * skipped. Any other caller gets {@link io.baton.agent.NotActiveException}, so that it cannot take
 * the work for done.
 *
 * <p>If a scheduler's call throws four times in a row, the instance is unhealthy until the call
 * succeeds, and yields its role to a healthy standby. Exceptions to other callers do not count.
 *
 * <p>As with {@code @Transactional}, a call from within the same bean is not intercepted. Startup
 * therefore fails if the bean makes such a call from code that is not guarded itself.
 *
 * <p>For asynchronous methods:
 *
 * <ul>
 *   <li>A {@code void} method with {@code Async}, or a custom annotation for it, is guarded on the
 *       executor's thread. Startup fails in AspectJ mode.
 *   <li>An {@code Async} method that returns a {@code Future} is guarded until that future is
 *       complete.
 *   <li>Startup fails if the method returns a {@code Future} without {@code Async}, a {@code
 *       CompletionStage}, a {@code Callable}, a publisher such as {@code Mono} or {@code Flux},
 *       Kotlin's {@code Flow} or {@code Deferred}, or an asynchronous result of Spring MVC. It also
 *       fails for a Kotlin {@code suspend} function.
 *   <li>If the method declares {@code Object} or a type variable, and returns one of these, the
 *       call waits for a future, and throws for the others.
 * </ul>
 */
@Documented
@Reflective
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface OnlyWhileActive {
  /**
   * Whether a passive instance throws to every caller, instead of skipping the calls of a
   * scheduler.
   */
  boolean orThrow() default false;

  /** A group under {@code baton.groups}. The default is {@code baton.group}. */
  String group() default "";
}
