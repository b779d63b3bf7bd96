package io.baton.spring;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * A bean's method that runs only while this instance is active. A handover waits for it, and for
 * its transaction; {@link CurrentLease} has the lease that it runs under.
 *
 * <p>On a passive instance a {@code void} method is skipped, and any other throws {@link
 * io.baton.agent.NotActiveException}. As with {@code @Transactional}, a call from within the same
 * bean is not looked at.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface OnlyWhileActive {
  /** Whether a {@code void} method throws, too: for one whose caller must not take it for done. */
  boolean orThrow() default false;
}
