package io.baton.spring;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.springframework.aot.hint.annotation.Reflective;

/**
 * Marks a bean method that is called when this instance stops being active, even if an {@link
 * OnActive} method has thrown. Several such methods are called in the reverse order of their {@code
 * Order} annotations. The method takes a {@link io.baton.agent.Cause} or no parameter. The next
 * active member waits for the method to return, and it is interrupted at the group's {@code
 * demote-deadline}. If the method throws, the other methods are still called. In a planned handover
 * it is then called again until it returns, because its work may still be running. Startup fails if
 * the method is asynchronous.
 */
@Documented
@Reflective
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface OnPassive {
  /** A group under {@code baton.groups}. The default is {@code baton.group}. */
  String group() default "";
}
