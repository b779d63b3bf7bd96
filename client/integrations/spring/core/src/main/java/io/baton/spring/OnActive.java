package io.baton.spring;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.springframework.aot.hint.annotation.Reflective;

/**
 * Marks a bean method that is called when this instance becomes active. Several such methods are
 * called in the order of their {@code @Order} annotations. The method takes a {@link
 * io.baton.agent.Lease} or no parameter. If it throws, the lease is released.
 */
@Documented
@Reflective
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface OnActive {
  /** A group under {@code baton.groups}. The default is {@code baton.group}. */
  String group() default "";
}
