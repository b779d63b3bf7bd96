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
 * runs that were missed, failed or were interrupted. {@link CurrentGrant} returns the due time.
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
 * <p>A direct call of the method through its bean waits for the job's lock, is fenced, and is
 * interrupted if it loses the lock. It has no due time, and is not recorded. The annotation's
 * strings may have placeholders.
 *
 * <p>The lock of a direct call follows these rules:
 *
 * <ul>
 *   <li>If a run or another call has the lock, the call waits without a limit, and logs a warning
 *       every minute.
 *   <li>If the calling thread has the lock, also through {@code Locks} or {@code Jobs.runOnce}, the
 *       call runs under that grant.
 *   <li>A caller that is in a transaction keeps the lock until that transaction ends.
 *   <li>If no coordinator responds, the member is drained, or the agent is closed, the call runs
 *       without lock and fence, and logs a warning. With {@code strict}, it throws {@code
 *       LocksUnavailableException} instead.
 *   <li>If a fenced database is unreachable, the call throws after the connection pool's timeout.
 *   <li>The call loses the lock after {@code maxRunTime}. {@code haltWhenStuck} applies only to
 *       runs.
 * </ul>
 *
 * <p>A bean without a proxy gets one, unless that could break it. In the following cases direct
 * calls are not guarded, and startup logs a warning, or fails for a strict job. Scheduled runs are
 * guarded in any case.
 *
 * <ul>
 *   <li>The bean calls the method on {@code this}.
 *   <li>The class is final or sealed, or has only private constructors.
 *   <li>The class has a final method, a static {@code Scheduled} method, or a private method with
 *       an annotation such as {@code Scheduled} or {@code EventListener}.
 *   <li>The class has a field that is neither private, final nor injected.
 *   <li>The bean is part of a circular reference, or has a frozen or opaque proxy.
 * </ul>
 *
 * <p>Startup fails if the method:
 *
 * <ul>
 *   <li>has no {@code Scheduled} annotation, has only an {@code initialDelay}, or has an invalid
 *       attribute;
 *   <li>has the same job name as another method, or as a second bean of its class;
 *   <li>has parameters or a result, or is asynchronous;
 *   <li>is private, final or static in a bean that has a proxy;
 *   <li>also has {@code OnlyWhileActive} or {@code SchedulerLock}. The property {@code
 *       baton.while-active.scheduled} ignores the method.
 * </ul>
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

  /**
   * How long a run or a direct call may take, such as {@code 30m}. It then loses the job's lock and
   * is interrupted, and the next run can start. By default, there is no limit.
   */
  String maxRunTime() default "";

  /**
   * Whether to halt the JVM if a run has lost the job's lock, and ignores the interrupt. Use it if
   * two runs must never overlap, and their work cannot be fenced.
   */
  boolean haltWhenStuck() default false;

  /**
   * Whether the method must never run without the job's lock. By default, a direct call that cannot
   * request the lock, because no coordinator responds or the member is drained, runs with a
   * warning. With this attribute it throws {@link io.baton.agent.lock.LocksUnavailableException},
   * and startup fails if the bean's direct calls cannot be intercepted.
   */
  boolean strict() default false;
}
