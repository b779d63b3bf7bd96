package io.baton.spring;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.springframework.aot.hint.annotation.Reflective;

/**
 * Runs each due time of a {@code @Scheduled} method on one instance, whether active or passive. The
 * latest due time that passed while all instances were down is made up, and the coordinators report
 * runs that were missed, failed or were interrupted. {@link CurrentRun} returns the due time.
 *
 * <pre>
 * &#64;Scheduled(cron = "0 0 6 * * *", zone = "Europe/Berlin")
 * &#64;RunOnce(name = "invoices", maxAttempts = 3)
 * &#64;Transactional(rollbackFor = Exception.class)
 * public void createInvoices() { ... }
 * </pre>
 *
 * <p>With {@code baton.fence.enabled}, the transaction of a method that is itself {@code
 * Transactional} commits at most once per due time, even if the run is retried.
 *
 * <p>The annotation does not affect direct calls of the method. Its strings may have placeholders.
 */
@Documented
@Reflective
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.METHOD, ElementType.ANNOTATION_TYPE})
public @interface RunOnce {
  /**
   * The job's name in {@code baton.group}. The default is {@code SimpleClassName.methodName}, with
   * which renaming the class or the method creates a new job.
   */
  String name() default "";

  /** How long after its due time a run may start, such as {@code 90s} or {@code PT6H}. */
  String maxLateness() default "1h";

  /** The number of attempts per due time. More than 1 retries a failed or interrupted run. */
  int maxAttempts() default 1;

  /** The delay before a failed attempt is retried. An interrupted attempt is retried at once. */
  String retryDelay() default "10s";
}
