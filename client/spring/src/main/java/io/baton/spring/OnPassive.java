package io.baton.spring;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * A bean's method that is called when this instance is active no more, in the reverse order of
 * {@code @Order}, also where an {@link OnActive} has thrown. It takes the {@link
 * io.baton.agent.Cause} or nothing. The successor waits for it, for up to the group's {@code
 * demote-deadline}. If it throws, the other methods are still called, and the stop counts as
 * forced.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface OnPassive {}
